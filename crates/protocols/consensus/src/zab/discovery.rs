//! Phase 1, discovery: the followers of a prospective leader agree to a new epoch, and it learns who has the newest history.

use super::disk::{History, zxid};
use super::message::Message;
use super::server::{FollowerState, LeaderState, Phase, Server, Step};
use super::{Context, Timer, story};
use netsplit_kit::quorum::majority;
use netsplit_sim::{NodeId, SortedMap, narrate};
use netsplit_text::tn;

impl Server {
    /// Step f.1.1: tells its leader which epoch it has promised to follow (`f.p`), so that the leader can choose a later one.
    pub(super) fn follow(&mut self, leader: NodeId, cx: &mut Context) {
        if !matches!(self.phase, Phase::Following { leader: other, .. } if other == leader) {
            narrate!(cx, story::FOLLOWS, leader);
            self.send_clients_away(cx);
        }
        cx.cancel_timer(Timer::Settled);
        cx.cancel_timer(Timer::Ping);
        self.phase = Phase::Following { leader, step: Step::Discovery };
        self.draw_leader_timeout(cx);
        cx.send(leader, Message::CEpoch { accepted_epoch: cx.disk.accepted_epoch });
    }

    /// A quorum wants it to lead.
    pub(super) fn lead(&mut self, followers: Vec<(NodeId, u64)>, cx: &mut Context) {
        let own = FollowerState {
            accepted_epoch: cx.disk.accepted_epoch,
            heard: cx.now,
            ..FollowerState::default()
        };
        let backups: SortedMap<_, _> = [(cx.me, own)].into_iter().collect();
        let (epoch, step, syncs) = (None, Step::Discovery, Vec::new());
        self.phase = Phase::Leading(LeaderState { epoch, step, backups, with_majority: cx.now, syncs });
        self.draw_leader_timeout(cx);
        for (follower, accepted_epoch) in followers {
            self.on_cepoch(follower, accepted_epoch, cx);
        }
        self.choose_epoch(cx);
    }

    /// Somebody wants to follow it; perhaps earlier than it knows that it is to lead.
    pub(super) fn on_cepoch(&mut self, from: NodeId, accepted_epoch: u64, cx: &mut Context) {
        match &mut self.phase {
            Phase::Election(election) => {
                election.followers.retain(|(follower, _)| *follower != from);
                election.followers.push((from, accepted_epoch));
            }
            Phase::Leading(leading) => {
                let backup = FollowerState { accepted_epoch, heard: cx.now, ..FollowerState::default() };
                leading.backups.insert(from, backup);
                match leading.epoch {
                    None => self.choose_epoch(cx),
                    // A follower that comes late joins the epoch that has begun already.
                    Some(epoch) if accepted_epoch <= epoch => cx.send(from, Message::NewEpoch { epoch }),
                    // He has agreed to a later epoch, which came to nothing. Only a still later one can have him again.
                    Some(_) => self.look_for_leader(cx),
                }
            }
            Phase::Following { .. } => {}
        }
    }

    /// Step ℓ.1.1: as soon as a majority follows it, the new leader opens an epoch later than any that they have promised. Leaders of earlier
    /// epochs can then commit nothing any more.
    fn choose_epoch(&mut self, cx: &mut Context) {
        let Phase::Leading(leading) = &mut self.phase else { return };
        if leading.epoch.is_some() || (leading.backups.len() as u64) < majority(cx.config.servers) {
            return;
        }
        let latest = leading.backups.iter().map(|(_, backup)| backup.accepted_epoch).max().unwrap_or(0);
        let epoch = latest + 1;
        leading.epoch = Some(epoch);
        narrate!(cx, story::PROPOSES_EPOCH, epoch);
        for follower in leading.followers(cx.me, |_| true) {
            cx.send(follower, Message::NewEpoch { epoch });
        }
        cx.disk.accepted_epoch = epoch;
        let had = (cx.disk.current_epoch, cx.disk.history.clone());
        self.on_ack_epoch(cx.me, epoch, Some(had), cx);
    }

    /// Step f.1.2: promises the new epoch, unless it has promised a later one, and sends its history along, because the newest of all is to be
    /// kept.
    ///
    /// One that has lost its leader for a moment has agreed to its epoch before: it may follow again, but does not count (as in ZooKeeper).
    pub(super) fn on_new_epoch(&mut self, from: NodeId, epoch: u64, cx: &mut Context) {
        if !matches!(self.phase, Phase::Following { leader, .. } if leader == from) {
            return;
        }
        let accepted = cx.disk.accepted_epoch;
        if epoch < accepted {
            return;
        }
        let again = epoch == accepted;
        cx.disk.accepted_epoch = epoch;
        let (current_epoch, history) = (cx.disk.current_epoch, cx.disk.history.clone());
        cx.send(from, Message::AckEpoch { epoch, again, current_epoch, history });
    }

    /// Step ℓ.1.2: the epoch begins with the newest history that a majority has sent: the one whose last leader is the latest, and of those the
    /// longest. Nothing that was committed is missing there.
    pub(super) fn on_ack_epoch(
        &mut self,
        from: NodeId,
        epoch: u64,
        had: Option<(u64, History)>,
        cx: &mut Context,
    ) {
        let Phase::Leading(leading) = &mut self.phase else { return };
        if leading.epoch != Some(epoch) {
            return;
        }
        let step = leading.step;
        let Some(backup) = leading.backups.get_mut(&from) else { return };
        backup.agreed = true;
        if step > Step::Discovery {
            return self.send_history(from, cx);
        }
        backup.had = had;
        let agreed: Vec<_> = leading
            .backups
            .iter()
            .filter_map(|(server, backup)| Some((*server, backup.had.clone()?)))
            .collect();
        if (agreed.len() as u64) < majority(cx.config.servers) {
            return;
        }
        let last = |history: &History| history.get(history.last_index()).map(zxid);
        let newest = agreed.into_iter().max_by_key(|(server, (current_epoch, history))| {
            let is_own = *server == cx.me;
            // Of equal ones its own; with the rule off it does not look at the others.
            if cx.config.newest { (*current_epoch, last(history), is_own) } else { (0, None, is_own) }
        });
        let Some((whose, (_, history))) = newest else { return };
        let count = history.last_index();
        narrate!(cx, story::BEGINS_WITH, epoch, whose, tn!(count, "{n} transaction", "{n} transactions"));
        self.synchronize(epoch, history, cx);
    }
}
