//! Caches records and archives in unnamed temporary files, which disappear when the service stops.
//! A missing file is rebuilt from the database, even if another instance has built it before.

use std::fs::File;
use std::io::{self, Read as _, Seek as _};

use yepiao_crypto::hash::{Digest, Hasher};
use yepiao_flows::base::cache::Cached;
use yepiao_flows::voting::results::counting::{self, OutputFiles, RecordStage, Version};
use yepiao_flows::{Result, write_error};
use yepiao_platform::files::read_at;

use crate::prelude::*;
use crate::state::transaction;

/// Chunk size for reading and hashing a file.
const CHUNK_BYTES: usize = 1 << 16;

/// The kind of a poll's downloadable file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileKind {
    /// The archive of the count by number of voters, `people.bel`.
    People,
    /// The archive of the count by area, `area.bel`.
    Area,
    /// The edition of the election record that the public gets, `record.zip`.
    Record,
    /// The record with exact areas, `full-record.zip`.
    FullRecord,
}

impl FileKind {
    pub const fn name(self) -> &'static str {
        match self {
            Self::People => "people.bel",
            Self::Area => "area.bel",
            Self::Record => "record.zip",
            Self::FullRecord => "full-record.zip",
        }
    }
}

/// A cached file with its digest and length.
pub struct CachedFile {
    file: File,
    /// The SHA-256 digest of the file.
    pub digest: Digest,
    /// Length in bytes.
    pub length: u64,
}

impl CachedFile {
    /// Reads the file once to compute its digest and length.
    pub fn new(mut file: File) -> io::Result<Self> {
        file.rewind()?;

        let mut hasher = Hasher::default();
        let mut length = 0_u64;
        let mut buffer = vec![0; CHUNK_BYTES];
        loop {
            let count = file.read(&mut buffer)?;
            let Some(chunk) = buffer.get(..count).filter(|chunk| !chunk.is_empty()) else { break };
            hasher.update(chunk);
            length = length.saturating_add(u64::try_from(count).unwrap_or(u64::MAX));
        }

        Ok(Self { file, digest: hasher.finish(), length })
    }

    /// Copies the whole file to `out`. Several threads can call this at once.
    pub fn copy_to(&self, out: &mut impl io::Write) -> io::Result<()> {
        let mut offset = 0;
        while offset < self.length {
            let chunk = self.read(offset, CHUNK_BYTES)?;
            if chunk.is_empty() {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }

            out.write_all(&chunk)?;
            offset = offset.saturating_add(u64::try_from(chunk.len()).unwrap_or(u64::MAX));
        }

        Ok(())
    }

    /// Reads at most `max_len` bytes from `offset`. Can be called by several threads at once.
    pub(super) fn read(&self, offset: u64, max_len: usize) -> io::Result<Vec<u8>> {
        let mut buffer = vec![0; max_len];
        let count = read_at(&self.file, &mut buffer, offset)?;
        buffer.truncate(count);
        Ok(buffer)
    }
}

impl Cached for CachedFile {
    fn size_in_bytes(&self) -> usize {
        usize::try_from(self.length).unwrap_or(usize::MAX)
    }
}

/// The cached files of a poll.
pub struct RecordFiles {
    /// The stage of the record for which these files were built.
    pub stage: RecordStage,
    files: OutputFiles<Arc<CachedFile>>,
}

impl RecordFiles {
    pub(super) fn new(stage: RecordStage, files: OutputFiles<File>) -> io::Result<Self> {
        let OutputFiles { people, area, full_record, public_record } = files;
        let to_cached_file = |file| CachedFile::new(file).map(Arc::new);
        let files = OutputFiles {
            people: to_cached_file(people)?,
            area: to_cached_file(area)?,
            full_record: to_cached_file(full_record)?,
            public_record: public_record.map(to_cached_file).transpose()?,
        };
        Ok(Self { stage, files })
    }

    pub fn file(&self, kind: FileKind) -> &Arc<CachedFile> {
        match kind {
            FileKind::People => &self.files.people,
            FileKind::Area => &self.files.area,
            FileKind::Record => {
                self.files.public_record.as_ref().unwrap_or(&self.files.full_record)
            }
            FileKind::FullRecord => &self.files.full_record,
        }
    }
}

impl Cached for RecordFiles {
    fn size_in_bytes(&self) -> usize {
        let OutputFiles { people, area, full_record, public_record } = &self.files;
        let files = [people, area, full_record].into_iter().chain(public_record);
        files.map(|file| file.size_in_bytes()).fold(0, usize::saturating_add)
    }
}

/// Returns the files of a poll, and builds them if they are not cached. That takes seconds
/// for 10,000 ballots.
pub fn get_or_build_record(
    service: &Service,
    poll: &PollId,
    version: Version,
) -> Result<Arc<RecordFiles>> {
    let cache = &service.caches().files;
    let stage =
        transaction::read(service, |ctx| counting::current_record_stage(ctx, poll, version))?;
    // The original record stays available, so a corrected one must not evict it.
    let key = match stage {
        RecordStage::Corrected(_) => format!("{poll}/corrected"),
        _ => poll.to_string(),
    };

    let files = cache.get_or_load(&key, || build_record(service, poll, version))?;
    if files.stage == stage {
        return Ok(files);
    }

    cache.discard(&key, &files);
    cache.get_or_load(&key, || build_record(service, poll, version))
}

/// Writes an outdated record again and stores its digest. Returns whether it did.
pub fn rewrite_record(service: &Service, poll: &PollId) -> Result<bool> {
    if !transaction::read(service, |ctx| counting::is_record_outdated(ctx, poll))? {
        return Ok(false);
    }

    let files = get_or_build_record(service, poll, Version::Current)?;
    let digest = files.file(FileKind::Record).digest;
    transaction::write(service, |ctx| {
        counting::save_corrected_record(ctx, poll, files.stage, digest)
    })
}

fn build_record(service: &Service, poll: &PollId, version: Version) -> Result<RecordFiles, Error> {
    let _slot = service.caches().record_loads.wait();
    let (stage, files) = transaction::read(service, |ctx| {
        let stage = counting::current_record_stage(ctx, poll, version)?;
        let files = counting::write_record(ctx, poll, version, create_temp_files()?)?;
        Ok::<_, Error>((stage, files))
    })?;

    service.metrics().record_load("record");
    RecordFiles::new(stage, files).map_err(write_error)
}

/// Creates empty temporary files.
pub(super) fn create_temp_files() -> Result<OutputFiles<File>, Error> {
    let file = || tempfile::tempfile().map_err(write_error);
    Ok(OutputFiles {
        people: file()?,
        area: file()?,
        full_record: file()?,
        public_record: Some(file()?),
    })
}
