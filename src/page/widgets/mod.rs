//! Small building blocks that many pages share.

pub mod error_text;
pub mod file_button;
pub mod icons;
pub mod keyboard;
pub mod lazy_view;
pub mod markup;
pub mod memo;
pub mod menu;
pub mod own_copy;
pub mod prose;
pub mod setting_controls;
pub mod theme;
pub mod toast;
