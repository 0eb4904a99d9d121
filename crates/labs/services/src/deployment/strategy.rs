netsplit_sim::choices! {
    pub enum Strategy {
        AllAtOnce "all at once" => "recreate",
        Rolling "one by one" => "rolling update",
        /// A second set of servers gets the new version, then all requests are sent there.
        BlueGreen "blue and green" => "blue-green",
        /// One server gets the new version first, and the others follow if it does well.
        Canary "a canary first" => "canary release",
        /// All servers get the new version with its new feature switched off. The feature is then switched on
        /// for some requests.
        FeatureFlag "a feature flag" => "feature flag",
    }
}

impl Strategy {
    pub fn has_two_sets(self) -> bool {
        self == Strategy::BlueGreen
    }

    /// How many servers can be out of service at the same time.
    pub fn max_unavailable(self, servers: u64) -> u64 {
        match self {
            Strategy::AllAtOnce | Strategy::BlueGreen => servers,
            Strategy::Rolling | Strategy::Canary | Strategy::FeatureFlag => 1,
        }
    }

    /// Whether the new version is watched before all users get it.
    pub fn watches(self) -> bool {
        matches!(self, Strategy::Canary | Strategy::FeatureFlag)
    }
}
