//! STONITH, *shoot the other node in the head*, and the power switch, which has no other purpose.
//!
//! Source: *Pacemaker Explained*, the manual of a cluster manager, chapter "Fencing". A node that no longer answers is
//! stopped from outside: it loses its power, or its access to the network or the shared disk.
//!
//! This lab does both. A new leader asks the power switch to shoot every earlier holder that hasn't released its lease
//! cleanly. The switch tells the storage to ignore that worker, then cuts its power and reports back. The power cut is
//! a message, so a worker that is paused or cut off gets it late. The storage executes none of its requests until then.
//!
//! A real power cut can't get lost, so the switch repeats the message until the worker has rebooted. If the switch
//! crashes first, the worker learns from the storage that it is fenced off and reboots itself, as the watchdog script
//! of `fence_scsi` makes it do.

use super::message::{Message, WorkerLife};
use super::storage::Account;
use super::worker::Worker;
use super::{Context, Timer, story};
use netsplit_sim::{NodeId, SortedMap, narrate};
use serde::Serialize;

impl Worker {
    /// Before a new leader begins, it asks the power switch to shoot every worker that might still believe that it leads.
    pub(super) fn shoot(&self, cx: &mut Context) {
        let Some(lease) = self.lease.as_ref().filter(|lease| !lease.victims.is_empty()) else { return };
        for victim in &lease.victims {
            narrate!(cx, story::SHOOTS, victim.worker);
            cx.send(cx.config.power(), Message::Shoot(*victim));
        }
        cx.set_timer(Timer::Answer, cx.config.patience);
    }
}

/// The power switch's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct PowerSwitch {
    /// The workers that it has shot and that haven't reported a reboot, each with the boot number of the life to end.
    pub shot: SortedMap<NodeId, u32>,
}

impl PowerSwitch {
    /// It first locks the victim out of the storage, then cuts its power. The new leader needn't wait for the victim.
    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Shoot(life) => cx.send(cx.config.storage(), Message::KeepOut { life, by: from }),
            Message::KeptOut { life, by } => {
                narrate!(cx, story::CUTS_POWER, life.worker, by);
                cx.send(life.worker, Message::PowerOff { boot: life.boot });
                cx.send(by, Message::Shot(life));
                if self.shot.is_empty() {
                    cx.set_timer(Timer::Answer, cx.config.reboot + cx.config.patience);
                }
                let boot = self.shot.get_or_insert_default(life.worker);
                *boot = life.boot.max(*boot);
            }
            Message::Booted { boot } if self.shot.get(&from).is_some_and(|shot| *shot < boot) => {
                self.shot.remove(&from);
                if self.shot.is_empty() {
                    cx.cancel_timer(Timer::Answer);
                }
            }
            _ => {}
        }
    }

    /// Repeats the power cuts that might not have arrived.
    pub(super) fn on_timeout(&self, cx: &mut Context) {
        for (worker, boot) in &self.shot {
            cx.send(*worker, Message::PowerOff { boot: *boot });
        }
        cx.set_timer(Timer::Answer, cx.config.reboot + cx.config.patience);
    }
}

impl Account {
    /// From now on all requests of this life are ignored, even those in flight. The fence agent `fence_scsi` does
    /// the same with a shared disk, which then no longer accepts the failed node's key.
    pub(super) fn keep_out(&mut self, life: WorkerLife) {
        let session = self.sessions.get_or_insert_default(life.worker);
        session.out = session.out.max(life.boot);
    }

    /// The workers that are fenced off and haven't sent a request since they rebooted.
    pub(super) fn kept_out(&self) -> Vec<WorkerLife> {
        let out = self.sessions.iter().filter(|(_, session)| session.out > 0 && session.boot <= session.out);
        out.map(|(worker, session)| WorkerLife { worker: *worker, boot: session.out }).collect()
    }
}

impl Worker {
    /// Its machine loses its power, unless the life that was to end is already over.
    pub(super) fn on_power_off(&mut self, boot: u32, cx: &mut Context) {
        if self.boot > boot {
            cx.send(cx.config.power(), Message::Booted { boot: self.boot });
            return;
        }
        narrate!(cx, story::IS_SHOT);
        self.reboot(cx);
    }

    /// The storage won't serve this life again, so holding the lease would only keep other workers from it.
    pub(super) fn on_fenced(&mut self, cx: &mut Context) {
        narrate!(cx, story::FENCES_ITSELF);
        self.reboot(cx);
    }

    /// What it had in memory is gone.
    fn reboot(&mut self, cx: &mut Context) {
        for timer in [Timer::Ask, Timer::Asking, Timer::Expiry, Timer::Work, Timer::Answer] {
            cx.cancel_timer(timer);
        }
        *self = Worker { boot: self.boot, off: true, ..Worker::default() };
        cx.set_timer(Timer::Boot, cx.config.reboot);
    }

    /// The power switch has shot a former leader. After the last one, the new leader begins.
    pub(super) fn on_shot(&mut self, life: WorkerLife, cx: &mut Context) {
        let Some(lease) = &mut self.lease else { return };
        let before = lease.victims.len();
        lease.victims.retain(|victim| *victim != life);
        if before > 0 && lease.victims.is_empty() {
            self.next_job(cx);
        }
    }
}
