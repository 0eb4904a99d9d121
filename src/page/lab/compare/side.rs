//! One side of a comparison: its stage, with the run's costs and results below. Differences from the other
//! side are highlighted.

use super::{ComparePage, Event};
use crate::page::run::panels::{verdict_symbol_and_css_class, why_button};
use crate::page::run::stage::{StageProps, stage_view};
use crate::page::run::status_line::{Voice, status_line_view};
use crate::page::widgets::memo::memo_view_by_version;
use crate::page::widgets::prose::sentence_view;
use netsplit_catalogue::labs;
use netsplit_draw::class::class;
use netsplit_draw::numbers::{capital, seconds, shown, thousands};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::primitives::geometry::Insets;
use netsplit_engine::controls::{Msg, Permissions, PlayerHandle};
use netsplit_engine::player::queries::{self, RunStats};
use netsplit_engine::player::{Player, Side};
use netsplit_engine::scenario::verdict::{describe_given_up, describe_status};
use netsplit_sim::{Micros, format_decimal};
use netsplit_text::{t, tn, tr};
use std::rc::Rc;
use yew::prelude::*;

const MILESTONES_SHOWN: usize = 3;

impl ComparePage {
    /// Renders one side as a labelled region.
    pub(super) fn side_view(&self, ctx: &Context<Self>, side: Side) -> Html {
        let player = self.playback.current_player(side).get();
        let running = player.pace.is_playing();
        let open_alone = ctx.link().callback(move |_: MouseEvent| Event::Alone(side));
        let title = format!("{}: {}", capital(tr(side.as_str())), tr(player.lab().about.title));
        html! {
            <section class="side-view" aria-label={title.clone()} data-side={side.as_str()}
                data-lab={player.lab().short_id()}
                data-time={format_decimal(player.current_instant().at as i64, 3)}
                data-end={format_decimal(player.timeline.recording_end().at as i64, 3)}
                data-events={player.current_instant().events.to_string()}
                data-seed={player.current_branch().setup.seed.to_string()}
                data-running={running.to_string()}
                data-digest={(!running).then(|| format!("{:016x}", player.timeline.playhead.digest()))}>
                <header class="side-head">
                    <h2>{ title }</h2>{ self.differing(side) }
                    <button class="btn ghost small" onclick={open_alone}>{ t!("Open this run") }</button>
                </header>
                <div class="status-place">{ status_line_view(&player, Voice::Named(&capital(tr(side.as_str()))), Some(&self.dispatch[side as usize])) }</div>
                <div class="stage" ref={self.stages[side as usize].clone()}>
                    { self.drawing(side) }
                </div>
                if self.shown.is_presenting() {
                    <p class="newest">{ for player.sentence().map(|line| line.line.plain_text(player.node_titles())) }</p>
                }
                { self.facts(side) }
            </section>
        }
    }

    fn drawing(&self, side: Side) -> Html {
        let player = self.playback.current_player(side).clone();
        let time = player.get().timeline.playhead.time_us();
        // Only a presentation shows the sentence.
        let subject = player.get().subject().filter(|_| self.shown.is_presenting());
        let is_narrated = player.get().is_narrated() && self.shown.is_presenting();
        stage_view(StageProps {
            player,
            time,
            selection: if self.playback.side == side { self.playback.stage_selection() } else { None },
            tool: self.playback.tool,
            size: self.sizes[side as usize],
            big: self.shown.is_presenting(),
            is_presenting: self.shown.is_presenting(),
            reduced: self.reduced,
            insets: Some(Insets::both(8.0)),
            permissions: Permissions::ALL,
            light: Rc::new(Highlights {
                subject,
                is_narrated,
                is_outline: self.playback.is_outline,
                spot: self.shown.spot,
                ..Highlights::default()
            }),
            dispatch: self.dispatch[side as usize].clone(),
        })
    }

    /// Renders this side's values for the settings that differ between the two sides.
    fn differing(&self, side: Side) -> Html {
        let own = self.playback.player_at_last_panel_refresh(side).clone();
        let other = self.playback.player_at_last_panel_refresh(side.other()).clone();
        let version = self.playback.revision_at_last_panel_refresh();
        memo_view_by_version((version, side as u64), move || differing(&own.get(), &other.get()))
    }

    /// Renders the run's statistics, property verdicts and milestones.
    fn facts(&self, side: Side) -> Html {
        let own = self.playback.player_at_last_panel_refresh(side).clone();
        let other = self.playback.player_at_last_panel_refresh(side.other()).clone();
        let dispatch = self.dispatch[side as usize].clone();
        let version = self.playback.revision_at_last_panel_refresh();
        // The statistics also depend on the displayed time, which can advance without any events.
        memo_view_by_version(
            (version, self.playback.time_at_last_panel_refresh() << 1 | side as u64),
            move || facts(&own, &other, &dispatch),
        )
    }
}

fn differing(own: &Player, other: &Player) -> Html {
    let chip = |param: &'static netsplit_sim::Param| {
        let value = own.world().setting(param.key)?;
        let differs = other.world().setting(param.key).is_some_and(|theirs| theirs != value);
        let words = format!("{} ", tr(param.label));
        differs.then(|| html! { <span key={param.key} class="chip" data-setting={param.key}>{ words }<b>{ param.format_localized(value) }</b></span> })
    };
    html! { <div class="chips">{ for own.lab().params().filter_map(chip) }</div> }
}

fn facts(own: &PlayerHandle, other: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let own = own.get();
    let other = other.get();
    let mine = rows(&queries::run_stats(&own.timeline));
    let theirs = rows(&queries::run_stats(&other.timeline));
    let has_clients =
        !own.world().client_operations().is_empty() || !other.world().client_operations().is_empty();
    let counts = mine.iter().zip(&theirs).filter(|(row, _)| has_clients || !row.of_clients);
    html! {
        <div class="facts">
            <dl class="counts" aria-label={t!("Statistics")}>{ for counts.map(|(mine, theirs)| count(mine, theirs)) }</dl>
            <div>
                { verdicts(&own, &other) }
                { milestones(&own, dispatch) }
            </div>
        </div>
    }
}

struct Row {
    id: &'static str,
    label: &'static str,
    /// Whether the statistic is about client requests.
    of_clients: bool,
    value: Option<u64>,
    /// Whether the value is a duration in µs rather than a count.
    is_time: bool,
    note: Option<String>,
}

fn rows(counts: &RunStats) -> [Row; 8] {
    let traffic = counts.traffic;
    let number = |id, label, of_clients, value| Row {
        id,
        label,
        of_clients,
        value: Some(value),
        is_time: false,
        note: None,
    };
    let time = |id, label, value| Row { id, label, of_clients: true, value, is_time: true, note: None };
    let open = number("open", t!("Requests pending"), true, counts.open);
    [
        number("messages", t!("Messages sent"), false, traffic.messages),
        number("bytes", t!("Bytes sent"), false, traffic.bytes),
        number("lost", t!("Messages lost"), false, traffic.lost),
        number("answered", t!("Requests answered"), true, counts.answered),
        time("mean", t!("Mean response time"), counts.mean_latency_us),
        time("longest", t!("Longest response time"), counts.max_latency_us),
        number("given-up", t!("Requests abandoned"), true, counts.given_up),
        Row {
            note: counts.oldest_pending_age_us.map(|time| t!("oldest: {time} ms", time = ms(time))),
            ..open
        },
    ]
}

fn ms(time: Micros) -> String {
    shown(time as f64 / 1_000.0, 1)
}

/// Renders a statistic and its difference from the other side's value.
fn count(mine: &Row, theirs: &Row) -> Html {
    let text = |value: u64| if mine.is_time { format!("{} ms", ms(value)) } else { thousands(value) };
    let difference = mine.value.zip(theirs.value).filter(|(own, other)| own != other).map(|(own, other)| {
        let sign = if own > other { "+" } else { "−" };
        format!("{sign}{}", text(own.abs_diff(other)))
    });
    let differs = mine.value != theirs.value;
    html! {
        <div key={mine.id} class={class!("count", differs.then_some("differs"))} data-count={mine.id}>
            <dt>{ mine.label }</dt>
            <dd><b class="num">{ mine.value.map_or_else(|| "–".to_owned(), text) }</b>
                <span class="num note">{ mine.note.clone().unwrap_or_default() }</span>
                <span class="num than" aria-label={difference.as_ref().map(|by| t!("{by} compared with the other side", by))}>{ difference.unwrap_or_default() }</span></dd>
        </div>
    }
}

/// Renders each property's verdict, highlighting verdicts that differ from the other side's.
fn verdicts(own: &Player, other: &Player) -> Html {
    let theirs = other.lab().verdicts(other.world());
    let mine = own.lab().verdicts(own.world());
    let item = |verdict: &netsplit_sim::Verdict| {
        let name = verdict.property.label.id();
        let (mark, class) = verdict_symbol_and_css_class(verdict);
        let same = theirs.iter().any(|other| {
            other.property.label.id() == name && verdict_symbol_and_css_class(other) == (mark, class)
        });
        html! {
            <li key={name} class={class!("inv", (!same).then_some("differs"))} title={describe_given_up(verdict)} data-check={name} data-verdict={verdict.standing.as_str()}>
                <span class={class} aria-hidden="true">{ mark }</span>{ tr(name) }<span class="unseen">{ format!(": {}", describe_status(verdict)) }</span>
            </li>
        }
    };
    html! { <ul class="laws" aria-label={tn!(mine.len() as u64, "{n} property", "{n} properties")}>{ for mine.iter().map(item) }</ul> }
}

/// Renders the latest milestones, newest first.
fn milestones(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let trace = player.trace();
    let names = player.node_titles();
    let glossary = labs::words_of(player.lab());
    let end = trace.story_index_after(player.current_instant());
    let lines = trace.story_lines(0..end).rev();
    let lines = lines.filter(|(_, line)| line.line.milestone.is_some()).take(MILESTONES_SHOWN);
    let line = |(place, line): (usize, &netsplit_sim::StoryRecord)| {
        let when = line.when;
        let time = seconds(line.when.at);
        let go = dispatch.reform(move |_: MouseEvent| Msg::Seek(when));
        html! {
            <li key={place} class="tale milestone">
                <button type="button" class="t" aria-label={t!("Go to {time} s", time)} onclick={go}>{ &time }</button>
                <span class="what"><span class="flag" aria-hidden="true"></span>{ sentence_view(&line.line.sentence_parts(names), glossary) }</span>
                { why_button(place, when, dispatch) }
            </li>
        }
    };
    html! { <ol class="say" reversed=true aria-label={t!("Latest milestones")}>{ for lines.map(line) }</ol> }
}
