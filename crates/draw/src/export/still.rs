//! The stage as the page's style sheet dresses it: what `static/boot.js` shows until the live one is there.

use super::write::escaped;
use crate::numbers::px;
use crate::stage::figure::drawing;
use crate::stage::look::Highlights;
use netsplit_core::player::Player;
use std::fmt::Write;
use yew::virtual_dom::VNode;

/// The stage at the instant shown, of so many pixels, of which `insets` stay free at the top and at the bottom.
pub fn still(player: &Player, size: (f64, f64), insets: (f64, f64)) -> String {
    let (width, height) = (px(size.0), px(size.1));
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" viewBox=\"0 0 {width} {height}\">\n"
    );
    write(&mut out, &drawing(player, size, insets, false, &Highlights::default()));
    out + "</svg>\n"
}

fn write(out: &mut String, node: &VNode) {
    match node {
        VNode::VTag(tag) => {
            let _ = write!(out, "<{}", tag.tag());
            for (name, value) in tag.attributes.iter() {
                let _ = write!(out, " {name}=\"{}\"", escaped(value));
            }
            out.push('>');
            if let Some(children) = tag.children() {
                write(out, children);
            }
            let _ = writeln!(out, "</{}>", tag.tag());
        }
        VNode::VList(list) => list.iter().for_each(|node| write(out, node)),
        VNode::VText(text) => out.push_str(&escaped(&text.text)),
        _ => debug_assert!(false, "drawings are made of elements and text"),
    }
}
