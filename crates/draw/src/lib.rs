//! Renders runs as drawings and text for both the page and the command line. Nothing here needs a browser or
//! is specific to a protocol.

pub mod breakpoints;
pub mod causes;
pub mod chart;
pub mod class;
pub mod clients;
pub mod clock_comparison;
pub mod consistency_board;
pub mod describe;
pub mod diagram;
pub mod experiments;
pub mod export;
pub mod graph;
pub mod markup;
pub mod numbers;
pub mod qr;
pub mod relation;
pub mod snippet;
pub mod stage;
pub mod status_line;
pub mod text_export;
pub mod tree;
