//! Tests for practice exercises and the features built on them.

mod course;
mod every;
mod example;
mod homework;
mod links;
mod moodle;
mod reader;
mod safety;
mod transcript;
mod typed_courses;
