use netsplit_sim::{NodeId, Unit};

netsplit_sim::config! {
    pub struct Config {
        groups: u64 = 3, 2..=6, Unit::Count, restart, "Replica groups",
            "Number of replica groups. The last group owns no shards until you let it join.";
        shards: u64 = 8, 2..=16, Unit::Count, restart, "Shards",
            "Number of key ranges into which the keys from A to Z are initially divided.";
        clients: u64 = 2, 1..=4, Unit::Count, restart, "Clients",
            "Number of clients. Each client has its own cached copy of the shard map.";
        rate: u64 = 300, 0..=5_000, Unit::PerSecond, restart, "Requests per client",
            "How many random requests each client makes per second. If this is 0, a client waits for your \
             commands.";
        timeout: u64 = 150_000, 20_000..=2_000_000, Unit::Ms, restart, "Timeout",
            "How long a node waits for a reply before it resends a request, a configuration or a shard.";
        hot: u64 = 10, 0..=50, Unit::Count, restart, "Requests that make a shard hot",
            "A shard is split if it gets this many requests within a second. If this is 0, shards split only \
             when you split them yourself.";
        freeze: bool = true, rule, "Freeze a shard before sending it",
            "The old owner stops serving a shard before it sends the data. With this rule off, the old owner \
             keeps serving the shard until the copy is acknowledged, and any writes that it accepts in the \
             meantime are lost.";
        table: bool = true, rule, "Send the duplicate table too",
            "The shard's new owner learns which requests have already been executed. With this rule off, a \
             retry that reaches the new owner is executed a second time.";
        check_number: bool = true, rule, "Check the configuration number",
            "A group installs a shard only once, and only if the shard was sent for the group's current \
             configuration. With this rule off, a delayed copy overwrites newer data, and clients read stale \
             values.";
        resend: bool = true, rule, "Resend a shard until it's acknowledged",
            "The old owner keeps the frozen shard and sends it again after a timeout. With this rule off, one \
             lost message makes the shard unavailable for ever.";
    }
    pub mod param;
}

impl Config {
    pub fn group_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.groups as u16).map(NodeId)
    }

    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.groups as u16 + 1..=(self.groups + self.clients) as u16).map(NodeId)
    }
}
