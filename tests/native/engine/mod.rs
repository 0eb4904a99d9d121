//! The tests of the engine that need a real lab.

mod achievement;
mod by_hand;
mod delay_words;
mod hands;
mod input_text;
mod playback;
mod role_binding;
mod schedule;
mod search_state;
mod site_words;
mod why;
