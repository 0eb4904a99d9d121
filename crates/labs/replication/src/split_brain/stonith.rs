//! STONITH (*shoot the other node in the head*) and the power switch that carries it out.
//!
//! Source: *Pacemaker Explained*, the manual of a cluster manager, chapter "Fencing". An unresponsive node is
//! stopped from outside, by cutting either its power or its access to the network or the shared disk.
//!
//! This lab does both. A new leader asks the power switch to shoot every earlier holder that hasn't released
//! its lease cleanly. The switch tells the storage to ignore that worker, then cuts the worker's power and
//! reports back. The power cut is a message, so a worker that is paused or cut off receives it late. In the
//! meantime, the storage executes none of that worker's requests.
//!
//! A real power cut can't get lost, so the switch repeats the message until the worker has rebooted. If the
//! switch crashes first, the worker learns from the storage that it is fenced off and reboots itself, like a
//! node running the watchdog script of `fence_scsi`.

use super::message::{Message, WorkerLife};
use super::storage::Account;
use super::worker::Worker;
use super::{Context, Timer, story};
use netsplit_sim::{NodeId, SortedMap, narrate, ran};
use serde::Serialize;

impl Worker {
    /// Asks the power switch to shoot every worker that might still believe that it's the leader. A new
    /// leader does this before starting work.
    pub(super) fn shoot(&self, cx: &mut Context) {
        let Some(lease) = self.lease.as_ref().filter(|lease| !lease.victims.is_empty()) else { return };
        for victim in &lease.victims {
            ran!(cx, "shoot", victim.worker => story::SHOOTS, victim.worker);
            cx.send(cx.config.power(), Message::Shoot(*victim));
        }
        cx.set_timer(Timer::Answer, cx.config.patience);
    }
}

/// The power switch's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct PowerSwitch {
    /// The workers that have been shot but haven't yet reported a reboot, each with the boot number of the
    /// targeted life.
    pub shot: SortedMap<NodeId, u32>,
}

impl PowerSwitch {
    /// Handles a message. To shoot a worker, the switch first locks it out of the storage and then cuts its
    /// power, so the new leader needn't wait for that worker to stop.
    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Shoot(life) => {
                ran!(cx, "on-shoot", life.worker);
                cx.send(cx.config.storage(), Message::KeepOut { life, by: from });
            }
            Message::KeptOut { life, by } => {
                ran!(cx, "on-kept-out", life.worker => story::CUTS_POWER, life.worker, by);
                cx.send(life.worker, Message::PowerOff { boot: life.boot });
                cx.send(by, Message::Shot(life));
                if self.shot.is_empty() {
                    cx.set_timer(Timer::Answer, cx.config.reboot + cx.config.patience);
                }
                let boot = self.shot.get_or_insert_default(life.worker);
                *boot = life.boot.max(*boot);
            }
            Message::Booted { boot } if self.shot.get(&from).is_some_and(|shot| *shot < boot) => {
                ran!(cx, "on-booted");
                self.shot.remove(&from);
                if self.shot.is_empty() {
                    cx.cancel_timer(Timer::Answer);
                }
            }
            _ => {}
        }
    }

    /// Resends the power-off messages that haven't been confirmed.
    pub(super) fn on_timeout(&self, cx: &mut Context) {
        for (worker, boot) in &self.shot {
            ran!(cx, "repeat-off");
            cx.send(*worker, Message::PowerOff { boot: *boot });
        }
        cx.set_timer(Timer::Answer, cx.config.reboot + cx.config.patience);
    }
}

impl Account {
    /// Fences off one life of a worker, so that none of the requests from that life are executed, even those
    /// already in flight. The fence agent `fence_scsi` does the same by making a shared disk reject the
    /// failed node's key.
    pub(super) fn keep_out(&mut self, life: WorkerLife) {
        let session = self.sessions.get_or_insert_default(life.worker);
        session.out = session.out.max(life.boot);
    }

    /// Returns the workers that are fenced off and haven't yet sent a request from a later life.
    pub(super) fn kept_out(&self) -> Vec<WorkerLife> {
        let out = self.sessions.iter().filter(|(_, session)| session.out > 0 && session.boot <= session.out);
        out.map(|(worker, session)| WorkerLife { worker: *worker, boot: session.out }).collect()
    }
}

impl Worker {
    /// Powers the worker off or, if the targeted life has already ended, reports that to the power switch.
    pub(super) fn on_power_off(&mut self, boot: u32, cx: &mut Context) {
        if self.boot > boot {
            ran!(cx, "booted");
            cx.send(cx.config.power(), Message::Booted { boot: self.boot });
            return;
        }
        narrate!(cx, story::IS_SHOT);
        self.reboot(cx);
    }

    /// Reboots a worker that has been fenced off. The storage won't serve the worker again in its current
    /// life, so keeping the lease would only block other workers.
    pub(super) fn on_fenced(&mut self, cx: &mut Context) {
        narrate!(cx, story::FENCES_ITSELF);
        self.reboot(cx);
    }

    /// Powers the worker off, discarding its volatile state, and schedules the next boot.
    fn reboot(&mut self, cx: &mut Context) {
        ran!(cx, "reboot");
        for timer in [Timer::Ask, Timer::Asking, Timer::Expiry, Timer::Work, Timer::Answer] {
            cx.cancel_timer(timer);
        }
        *self = Worker { boot: self.boot, off: true, ..Worker::default() };
        cx.set_timer(Timer::Boot, cx.config.reboot);
    }

    /// Records that the power switch has shot a former leader. Once all former leaders have been shot, the
    /// new leader starts work.
    pub(super) fn on_shot(&mut self, life: WorkerLife, cx: &mut Context) {
        let Some(lease) = &mut self.lease else { return };
        ran!(cx, "on-shot", life.worker);
        let before = lease.victims.len();
        lease.victims.retain(|victim| *victim != life);
        if before > 0 && lease.victims.is_empty() {
            ran!(cx, "all-shot");
            self.next_job(cx);
        }
    }
}
