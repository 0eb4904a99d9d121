use crate::stage::{PHONE, PHONE_EMBED, SIZES, count, words};

#[test]
fn a_held_back_post_stands_below_the_receivers_vector_and_says_what_it_waits_for() {
    for size in [SIZES[0], SIZES[1], PHONE_EMBED] {
        let words = words("broadcast", "answer-waits", 100, size);
        let queue =
            words.iter().position(|(text, _)| text == "hold-back queue").expect("a post is held back");
        let text: Vec<&str> = words[queue - 2..queue + 4].iter().map(|(text, _)| text.as_str()).collect();
        assert_eq!(
            text,
            ["[0 0 0]", "delivered", "hold-back queue", "[1 1 0]", "Sure", "waiting for “Lunch?”"],
            "on {size:?}"
        );
    }
}

#[test]
fn a_phone_counts_the_held_back_posts() {
    assert_eq!(count(&words("broadcast", "answer-waits", 100, PHONE), "1 held back"), 1);
}

#[test]
fn a_post_shows_its_text_on_the_way_to_each_member() {
    // One is in Ben's chat.
    for size in SIZES {
        assert_eq!(count(&words("broadcast", "answer-waits", 52, size), "Sure"), 3, "on {size:?}");
    }
}
