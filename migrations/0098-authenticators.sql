-- The authenticator apps that staff use as a second factor.
CREATE TABLE authenticators (
    id TEXT PRIMARY KEY NOT NULL REFERENCES accounts (id),
    -- Encrypted JSON with the key, the recovery codes' digests and the count of wrong codes.
    sealed TEXT NOT NULL
);
