//! Draws each network partition as a bar on the lane for faults.

use super::diagram::Diagram;
use super::marks::LETTER;
use netsplit_draw::numbers::px;
use netsplit_own_runs::{Partition, shortened};
use netsplit_text::t;
use yew::prelude::*;

/// The space that a label leaves for the dot at each end of its bar, in px.
const PADDING: f64 = 9.0;

pub fn bars(Diagram { run, geometry, .. }: &Diagram) -> Html {
    let Some(y) = run.outside_lane.and_then(|lane| geometry.y(lane)) else { return Html::default() };
    let height = (geometry.lanes.gap - 2.0).min(20.0);
    let names = |side: &[u16]| side.iter().map(|lane| run.lane(*lane)).collect::<Vec<_>>().join(" ");
    let bar = |Partition { period, sides: [one, other] }: &Partition| {
        let left = geometry.x(period.start).max(-2.0);
        let width = geometry.x(period.end).min(geometry.window.width + 2.0) - left;
        let letters = ((width - 2.0 * PADDING) / LETTER) as usize;
        (width > 0.0).then(|| {
            let sides = format!("{} | {}", names(one), names(other));
            let full = t!("Partition: {sides}", sides);
            let label = if full.len() <= letters { &full } else { &sides };
            html! {
                <g>
                    <title>{ full.clone() }</title>
                    <rect class="own-bars error" x={px(left)} y={px(y - height / 2.0)} width={px(width)} height={px(height)} />
                    if letters >= 5 {
                        <text class="own-bar-label" x={px(left + PADDING)} y={px(y + 4.0)}>{ shortened(label, letters).into_owned() }</text>
                    }
                </g>
            }
        })
    };
    run.partitions.iter().filter_map(bar).collect()
}
