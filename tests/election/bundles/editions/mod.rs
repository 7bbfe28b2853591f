//! Records of version 4. Each case is checked in both editions, and becomes the vectors
//! `v4-<case>-full.zip` and `v4-<case>-public.zip` in `forged.tar.zst`.

mod approvals;
mod draft;
mod forged;
mod honest;
mod reports;
