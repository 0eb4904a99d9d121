//! The name servers (RFC 1034, §4.3). None of them remembers who has asked, so none can tell a resolver of a change.

use super::zone::serial_of;
use super::{Address, Context, Message, Name, PRIMARY, SECONDARY, Timer, WEB_SERVERS, Zone, ZoneFile, story};
use netsplit_sim::{MS, Micros, NodeId, narrate, ran};

/// How often the secondary compares its serial number with the primary's, in case a NOTIFY was lost.
pub const REFRESH_INTERVAL: Micros = 2_000 * MS;

/// §4.3.2, step 3b: the name lies in a zone that this server has delegated.
pub fn refer(resolver: NodeId, id: u32, name: Name, zone: Zone, cx: &mut Context) {
    ran!(cx, "refer", zone.name() => story::REFERS, zone.name());
    cx.send(resolver, Message::Referral { id, name, zone });
}

pub fn on_message(from: NodeId, message: &Message, cx: &mut Context) {
    match *message {
        Message::Query { id, name } => answer(from, id, name, cx),
        Message::Notify => refresh(cx),
        Message::Refresh { serial } => {
            if let Some(zone) = cx.disk.filter(|zone| serial < zone.serial) {
                ran!(cx, "transfer", serial);
                cx.send(from, Message::Transfer(zone));
            }
        }
        Message::Transfer(zone) => install(zone, cx),
        _ => {}
    }
}

/// §4.3.2, steps 3a and 3c: answers from the zone, or says that the name doesn't exist.
fn answer(resolver: NodeId, id: u32, name: Name, cx: &mut Context) {
    let Some(zone) = *cx.disk else {
        ran!(cx, "no-zone" => story::LACKS_ZONE);
        return cx.send(resolver, Message::ServerFailure { id });
    };
    let address = zone.address_of(name);
    let ttl = if address.is_some() { cx.config.ttl } else { cx.config.negative_ttl };
    ran!(cx, "answer", address);
    cx.send(resolver, Message::Answer { id, name, address, ttl });
}

/// §4.3.5: the secondary asks whether the primary has a newer zone.
pub fn refresh(cx: &mut Context) {
    let serial = serial_of(*cx.disk);
    ran!(cx, "refresh", serial);
    cx.send(PRIMARY, Message::Refresh { serial });
    cx.set_timer(Timer::Refresh, REFRESH_INTERVAL);
}

fn install(zone: ZoneFile, cx: &mut Context) {
    if zone.serial > serial_of(*cx.disk) || !cx.config.check_serial {
        ran!(cx, "install", zone.serial => story::INSTALLS, zone.serial);
        *cx.disk = Some(zone);
    }
}

pub fn move_site(cx: &mut Context) {
    let [first, second] = WEB_SERVERS.map(Address);
    let zone = cx.disk.unwrap_or_default();
    let site = if zone.site == first { second } else { first };
    narrate!(cx, story::MOVES, site);
    publish(ZoneFile { site, ..zone }, cx);
}

pub fn toggle_shop(cx: &mut Context) {
    let zone = cx.disk.unwrap_or_default();
    narrate!(cx, if zone.has_shop { &story::REMOVES } else { &story::ADDS }, Name::Shop);
    publish(ZoneFile { has_shop: !zone.has_shop, ..zone }, cx);
}

/// RFC 1996: the primary tells its secondary that the zone has changed. After a wipe, the owner has edited a backup of
/// the first version, so the serial number can be too low for the secondary.
fn publish(zone: ZoneFile, cx: &mut Context) {
    let serial = zone.serial + 1;
    *cx.disk = Some(ZoneFile { serial, ..zone });
    ran!(cx, "notify", serial);
    cx.send(SECONDARY, Message::Notify);
}
