//! Compares the status with what Ann's visits go on to show.

use crate::open_request::after_open_request;
use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Working};
use netsplit_sim::{MS, Sim};
use netsplit_systems::dns::param;
use netsplit_test_kit::inspect::field_value;
use netsplit_test_kit::status::{Experience, StatusTrial, ask, running};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[&[], &[param::serve_stale.on()], &[param::ttl.ms(500)]],
    gap: 1_500 * MS,
    judge: |world, time| {
        let browsers = running(world, "browser");
        let was_impaired = after_open_request(world, time).is_none() || is_shop_hidden(world);
        Experience {
            was_impaired,
            ..ask(world, &browsers, |browser| run_command(browser, "visit", &[]), time)
        }
    },
    prompt: 300 * MS,
    patience: 30_000 * MS,
    states: &[Working, Blocked],
};

/// Whether the primary has an address for the shop, while the resolver has cached that there is none.
fn is_shop_hidden(world: &dyn Sim) -> bool {
    let shows = |role, field, text| {
        let mut values = running(world, role).into_iter().filter_map(|node| field_value(world, node, field));
        values.any(|value| format!("{value:?}").contains(text))
    };
    shows("resolver", "cache", "NXDOMAIN") && shows("primary", "shop", "192.0.2")
}
