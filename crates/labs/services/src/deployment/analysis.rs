//! Canary analysis (*The Site Reliability Workbook*, chapter 16): the new version is compared with a control
//! group that serves the same traffic at the same time, so that failures with a common cause cancel out.

use super::Config;
use serde::Serialize;

/// The minimum number of failed requests needed to reject a version.
const MIN_FAILURES: u32 = 3;
/// The number of standard errors beyond which a difference is significant. The usual two would raise too many
/// false alarms, because the test is repeated as requests come in.
const STANDARD_ERRORS: u128 = 3;

/// Counts of the completed requests in the canary or the control group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Group {
    pub requests: u32,
    pub failed: u32,
}

impl Group {
    /// Returns the error rate in hundredths of a percent, the unit that the settings use.
    pub fn error_rate(self) -> u64 {
        u64::from(self.failed) * 10_000 / u64::from(self.requests.max(1))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Pass,
    Fail,
    Inconclusive,
}

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Analysis {
    pub canary: Group,
    pub control: Group,
}

impl Analysis {
    pub fn count(&mut self, is_canary: bool, succeeded: bool) {
        let group = if is_canary { &mut self.canary } else { &mut self.control };
        group.requests += 1;
        group.failed += u32::from(!succeeded);
    }

    /// Judges the new version. It fails as soon as there is clear evidence of errors, but passes only after
    /// handling enough requests.
    pub fn verdict(&self, config: &Config) -> Verdict {
        let control = config.has_control_group().then_some(self.control);
        if self.canary.error_rate() > control.map_or(0, Group::error_rate) + config.bear {
            let is_clear = self.canary.failed >= MIN_FAILURES && (control.is_none() || self.is_significant());
            return if is_clear { Verdict::Fail } else { Verdict::Inconclusive };
        }
        let has_enough = |group: Group| u64::from(group.requests) >= config.sample;
        // During an outage, a broken version looks no worse than the old one.
        let is_outage = control.is_some_and(|control| 2 * control.failed > control.requests);
        if has_enough(self.canary) && control.is_none_or(has_enough) && !is_outage {
            Verdict::Pass
        } else {
            Verdict::Inconclusive
        }
    }

    /// Performs a two-proportion z-test. The inequality is squared and multiplied out so that it needs only
    /// integer arithmetic.
    fn is_significant(&self) -> bool {
        let [a, n, b, m] =
            [self.canary.failed, self.canary.requests, self.control.failed, self.control.requests]
                .map(u128::from);
        let failed = a + b;
        let all = n + m;
        (a * m).abs_diff(b * n).pow(2) * all > STANDARD_ERRORS.pow(2) * n * m * failed * (all - failed)
    }
}
