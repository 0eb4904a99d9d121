//! How much a module can use. No limit depends on the engine or on real time.

pub(crate) const MB: usize = 1 << 20;

/// The size of a module's file.
pub const MODULE_BYTES: usize = 32 * MB;
/// The size of one function, or of a section of declarations.
pub const PIECE_BYTES: usize = 2 * MB;
/// The entries in its table, which has one for each of Go's functions.
pub const TABLE_ENTRIES: u64 = 200_000;
/// The memory of one process.
pub const MEMORY_BYTES: usize = 256 * MB;
/// The estimated size of the call stack. A browser's worker can have as little as 500 kB.
pub const STACK_BYTES: i64 = 400_000;
/// The fuel for one step. A call or an iteration costs one unit, and ordinary steps need a few million at most.
pub const FUEL: i64 = 200_000_000;
/// The calls to the host in one step.
pub const HOST_CALLS: u32 = 1_000_000;
/// The bytes that the host handles for those calls.
pub const HOST_BYTES: usize = 256 * MB;
/// The lines on standard output in one step.
pub const OUTPUT_LINES: usize = 50_000;
/// The bytes on standard output in one step, and the unread bytes on standard input.
pub const STREAM_BYTES: usize = 32 * MB;
/// The lines that are kept of one step's log.
pub const LOG_LINES: usize = 200;
/// The bytes that are kept of each of those lines.
pub const LOG_LINE_BYTES: usize = 2_000;
/// The total size of a node's files.
pub const DISK_BYTES: usize = 64 * MB;
/// The files and directories on a disk, and the open descriptors of a process.
pub const FILES: usize = 4_096;
/// The length of a path.
pub const PATH_BYTES: usize = 512;
