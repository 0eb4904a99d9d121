//! View changes (§4.4), first half: how replicas use VIEW-CHANGE messages to agree on replacing the primary.

use super::byzantine::ran_unless;
use super::checkpoints::is_stable;
use super::message::{Certificate, Message, Phase, ViewChange};
use super::replica::Replica;
use super::signature::Signed;
use super::{Context, Timer, byzantine, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::ran;
use std::ops::RangeBounds;
use std::rc::Rc;

impl Replica {
    /// Starts a change to view `v`. The replica stops taking part in the old view and multicasts a
    /// VIEW-CHANGE with its prepared certificates.
    pub(super) fn start_view_change(&mut self, v: u64, cx: &mut Context) {
        cx.disk.view = v;
        cx.disk.changing = true;
        self.awaits = None;
        cx.cancel_timer(Timer::View);
        self.view_changes.retain(|(view, _), _| *view >= v);
        // P: the requests that have prepared here since the last stable checkpoint, and so might have been
        // executed somewhere.
        let prepared = cx.disk.log.iter().filter_map(|(_, entry)| entry.prepared.clone()).collect();
        let view_change =
            byzantine::view_change(ViewChange { v, stable: cx.disk.stable.clone(), prepared }, cx);
        self.view_changes.insert((v, cx.me), view_change.clone());
        ran_unless!(SILENT | HIDES, cx, "view-change", v);
        Replica::multicast(&Message::ViewChange(view_change), cx);
        self.begin_view(cx);
    }

    /// Records a valid VIEW-CHANGE, then checks whether to join the view change or to start the new view.
    pub(super) fn on_view_change(&mut self, view_change: Signed<Rc<ViewChange>>, cx: &mut Context) {
        let v = view_change.v;
        let late = v < cx.disk.view || v == cx.disk.view && !cx.disk.changing;
        if late || !is_valid(&view_change, cx) {
            return;
        }
        self.view_changes.insert((v, view_change.author()), view_change);
        ran!(cx, "on-view-change", v, self.supporters(v..=v).count());
        self.join(cx);
        self.begin_view(cx);
    }

    /// Joins a view change once f + 1 other replicas want a later view (§4.5.2), because at least one of them
    /// is honest. Picks the lowest of the views that they want, so that none is skipped.
    fn join(&mut self, cx: &mut Context) {
        let later = self.view_changes.iter().filter(|((v, by), _)| *v > cx.disk.view && *by != cx.me);
        let later: Vec<_> = later.map(|(key, _)| *key).collect();
        let who = later.iter().fold(Tally::default(), |who, (_, by)| who.with(*by));
        if let Some((v, _)) = later.first().filter(|_| who.count() > cx.config.f) {
            ran!(cx, "join", who.count(), *v => story::JOINS, *v, who.count());
            self.start_view_change(*v, cx);
        }
    }

    /// Returns the replicas that have sent a VIEW-CHANGE for any of `views`.
    pub(super) fn supporters(&self, views: impl RangeBounds<u64>) -> Tally {
        let those = self.view_changes.iter().filter(|((v, _), _)| views.contains(v));
        those.fold(Tally::default(), |who, ((_, by), _)| who.with(*by))
    }
}

/// Returns whether a VIEW-CHANGE proves its claims. The checkpoint must be backed by C, and each prepared
/// request by a signed PRE-PREPARE and 2f matching PREPAREs.
pub(super) fn is_valid(view_change: &ViewChange, cx: &Context) -> bool {
    let h = view_change.stable.n;
    let within = |n: u64| n > h && n <= h + cx.config.water_mark_distance();
    let proven = |certificate: &Rc<Certificate>| {
        let vote = &certificate.pre_prepare;
        let primary = cx.config.primary(vote.v);
        let matches = certificate.prepares.iter().filter(|prepare| {
            prepare.phase == Phase::Prepare
                && (prepare.v, prepare.n, &prepare.d) == (vote.v, vote.n, &vote.d)
                && prepare.author() != primary
        });
        let backups = matches.fold(Tally::default(), |who, prepare| who.with(prepare.author()));
        let right = vote.author() == primary && vote.phase == Phase::PrePrepare && vote.v < view_change.v;
        right && within(vote.n) && backups.count() + 1 >= certificate.quorum
    };
    !cx.config.proofs || is_stable(&view_change.stable) && view_change.prepared.iter().all(proven)
}
