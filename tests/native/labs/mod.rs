//! What labs show, promise and break: a file each, and in `every` and `rules` what holds of all of them.

automod::dir!(pub "tests/native/labs");
