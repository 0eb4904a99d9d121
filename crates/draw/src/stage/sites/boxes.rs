//! Draws a box for each site, and the distances between neighbouring boxes.

use super::{BETWEEN, SiteDrawing, SiteHeading, attributes, distances};
use crate::stage::layout::{GROUP_LABEL_HEIGHT, Layout};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, LARGE_CORNER, PADDING, SPACE};
use crate::stage::primitives::shape::{Align, Shape, Shapes};
use crate::stage::primitives::text::Font;
use crate::stage::regions::INSET;
use netsplit_engine::moment::Moment;
use netsplit_sim::{NodeFrame, Picture, Site};
use netsplit_text::t;

/// `first` is the index of the first site's group.
pub fn draw(out: &mut SiteDrawing, moment: &Moment, picture: &Picture, layout: &Layout, first: u16) {
    let sites = moment.world.sites();
    let all = || {
        let groups = layout.groups.iter().enumerate();
        groups.filter_map(|(nth, (group, outline))| {
            Some((nth, usize::from(group.checked_sub(first)?), *outline))
        })
    };
    // All names have the same size, and keep it when a site goes down.
    let is_roomy = all().all(|(_, index, outline)| {
        Font::Name.width(&sites[index].name) + down_width() + 2.0 * INSET <= outline.width
    });
    let font = if is_roomy { Font::Name } else { Font::Bold };
    for (nth, index, outline) in all() {
        let site = &sites[index];
        let area = Rect { height: GROUP_LABEL_HEIGHT, ..outline };
        let is_down = site.is_down(moment.frame);
        let mut shapes = Shapes::default();
        // A box around the islands would hide them.
        if !layout
            .islands
            .iter()
            .any(|island| island.area.overlaps(&outline) && outline.at.y < island.area.at.y)
        {
            shapes.rect(
                outline,
                LARGE_CORNER,
                if is_down {
                    (Kind::Island { is_tinted: true }, "tone-idle")
                } else {
                    (Kind::Other("hollow"), "")
                },
            );
        }
        // An island's own heading counts its servers.
        let share = share_of_servers(site, moment, picture).filter(|_| layout.islands.is_empty());
        // Without this remark, a site that a cut runs through would look like two sites.
        let parts = all().filter(|(_, other, _)| *other == index).count();
        let number = out.headings.iter().filter(|heading| heading.site == index).count() + 1;
        let remark = if parts > 1 { Some(t!("part {number}", number)) } else { share };
        heading(&mut shapes, site, area.widened(-INSET), font, is_down, remark);
        out.boxes.push((nth, Shape::Group(attributes(site, moment.frame), shapes.0)));
        out.headings.push(SiteHeading { site: index, area, outline });
    }
    for (nth, one) in out.headings.iter().enumerate() {
        for other in &out.headings[nth + 1..] {
            let Some(label) = distances::label(moment.world, &sites[one.site], &sites[other.site]) else {
                continue;
            };
            if let Some(shapes) = connector(one.outline, other.outline, &label, layout, sites.len() == 2) {
                out.beneath_cards.group(vec![(BETWEEN, format!("{} {}", one.site, other.site))], shapes);
            }
        }
    }
}

fn down_width() -> f64 {
    Font::Bold.width(t!("down")) + GAP
}

fn share_of_servers(site: &Site, moment: &Moment, picture: &Picture) -> Option<String> {
    let is_shown =
        |node: &&NodeFrame| picture.cards.get(node.id.index()).is_some_and(|card| !card.is_offstage);
    let servers = || moment.frame.nodes.iter().filter(is_shown).filter(|node| node.kind == "server");
    let count = servers().filter(|node| site.nodes.contains(node.id)).count();
    let all = servers().count();
    (count > 0 && all > 1).then(|| t!("{count} of {all} servers", count, all))
}

fn heading(out: &mut Shapes, site: &Site, room: Rect, font: Font, is_down: bool, remark: Option<String>) {
    let left = Point::new(room.at.x, room.middle().y + 1.0);
    let right = Point::new(room.right(), left.y);
    if is_down {
        out.text_within(&site.name, room.width - down_width(), left, Align::Start, font, ("muted", ""));
        out.text(t!("down"), right, Align::End, Font::Bold, ("toned", "tone-bad"));
        return;
    }
    let taken = out.text_within(&site.name, room.width, left, Align::Start, font, ("", ""));
    if let Some(remark) = remark.filter(|remark| taken + PADDING + Font::Small.width(remark) <= room.width) {
        out.text(&remark, right, Align::End, Font::Small, ("muted", ""));
    }
}

/// Draws a labelled line between two boxes that face each other with nothing between them. Unless it `is_needed`,
/// because no caption has the distance, it gives way where room is short.
fn connector(one: Rect, other: Rect, label: &str, layout: &Layout, is_needed: bool) -> Option<Shapes> {
    // Along an axis on which the boxes lie apart, `start` comes after `end`.
    let start = one.at.max(other.at);
    let end = (one.at + one.size()).min(other.at + other.size());
    let is_beside = start.x > end.x;
    let corner = start.min(end);
    let size = start.max(end) - corner;
    let gap = Rect::new(corner.x, corner.y, size.x, size.y);
    let inside = gap.inflated(-HAIR);
    let is_blocked = layout.groups.iter().any(|(_, area)| area.overlaps(&inside) && !area.overlaps(&one))
        || layout.islands.iter().any(|island| island.area.overlaps(&one) != island.area.overlaps(&other))
        || layout.shown().any(|(_, spot)| spot.room.overlaps(&inside));
    if is_beside == (start.y > end.y) || is_blocked {
        return None;
    }
    let mut out = Shapes::default();
    let half = Font::Small.height() / 2.0;
    let (at, align) = if !is_beside && (is_needed || gap.height >= 2.0 * half) {
        let x = gap.at.x + SPACE + PADDING;
        out.line(Point::new(x, gap.at.y), Point::new(x, gap.bottom()), ("rule", ""));
        (Point::new(x + GAP + HAIR, gap.middle().y), Align::Start)
    } else if is_beside && Font::Small.width(label) + GAP <= gap.width {
        let y = gap.at.y + GROUP_LABEL_HEIGHT - GAP;
        out.line(Point::new(gap.at.x, y), Point::new(gap.right(), y), ("rule", ""));
        (Point::new(gap.middle().x, y - half - HAIR), Align::Middle)
    } else if is_needed {
        // In a narrow gap, only the boxes' round corners leave room for the words.
        (Point::new(gap.middle().x, gap.bottom().min(layout.size.1 - half)), Align::Middle)
    } else {
        return None;
    };
    out.text(label, at, align, Font::Small, ("muted halo", ""));
    Some(out)
}
