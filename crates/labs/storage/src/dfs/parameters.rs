use netsplit_sim::{FormattedMs, NetworkConfig, Unit};
use netsplit_text::t;

/// The number of hops in an append, which begins with a request to the master and ends with the reply from
/// the primary. A single client timeout has to cover all of them.
const HOPS_PER_APPEND: u64 = 10;

netsplit_sim::choices! {
    pub enum System {
        /// Like GFS and HDFS.
        ManyServers "many servers",
        /// Like NFS.
        OneServer "one server",
    }
}

netsplit_sim::config! {
    pub struct Config {
        system: System = System::ManyServers, restart, "File system",
            "GFS and HDFS spread a file over many servers. NFS keeps the whole file on one.";
        racks: u64 = 3, 2..=6, Unit::Count, restart, "Racks",
            "Each rack has two chunkservers.";
        copies: u64 = 3, 1..=3, Unit::Count, restart, "Replicas per chunk",
            "Number of chunkservers that store each chunk. GFS and HDFS: 3.";
        spread: bool = true, restart, "Rack awareness",
            "The master spreads each chunk's replicas over at least two racks. With this off, it fills one \
             rack first, so a chunk with two replicas can lose both in one outage.";
        size: u64 = 6, 2..=100, Unit::Count, live, "Lines per chunk",
            "How many lines fit into a chunk. GFS: 64 MB; HDFS: 128 MB.";
        rate: u64 = 100, 0..=10_000, Unit::PerSecond, live, "Requests per client",
            "Average requests per second from each client. At 0, clients send no random requests.";
        every: u64 = 300_000, 50_000..=60_000_000, Unit::Ms, live, "Time between heartbeats",
            "In this lab, a chunkserver that misses three heartbeats is declared dead. HDFS sends one \
             every 3 s, but by default waits 10.5 minutes before it declares a server dead.";
        lease: u64 = 900_000, 50_000..=60_000_000, Unit::Ms, live, "Lease duration",
            "How long a primary's lease lasts. Each heartbeat extends it, and the master can't choose \
             another primary until it has expired. GFS: 60 s.";
        patience: u64 = 400_000, 50_000..=60_000_000, Unit::Ms, live, "Client timeout",
            "How long a client waits for a whole read or append to finish before it retries.";
        cache: u64 = 3_000_000, 0..=60_000_000, Unit::Ms, live, "Cache lifetime (NFS)",
            "How long an NFS client uses its cache without asking the server.";
        all: bool = true, rule, "Wait for all replicas",
            "The primary waits for all replicas before it acknowledges an append. With this rule off, \
             acknowledged lines can be lost.";
        versions: bool = true, rule, "Version numbers",
            "The master recognises a stale replica by its old version number. With this rule off, clients \
             can read stale data.";
        repair: bool = true, rule, "Re-replication",
            "If a chunk has too few replicas, the master adds new ones. With this rule off, a crashed \
             server's replicas are never replaced.";
        filter: bool = true, rule, "Readers drop duplicates",
            "Every line has a unique identifier, so a reader can drop the duplicates that retries leave \
             behind. With this rule off, a read can return a line twice.";
    }
    pub mod param;
}

impl Config {
    pub fn is_nfs(&self) -> bool {
        self.system == System::OneServer
    }

    pub fn warnings(&self, network: &NetworkConfig) -> Vec<String> {
        let one = (!self.is_nfs() && self.copies == 1)
            .then(|| t!("With one replica, a chunk is unavailable while its server is down.").to_owned());
        let short = (!self.is_nfs() && self.lease <= self.every).then(|| {
            t!("Leases expire before a heartbeat can extend them, so appends will often fail.").to_owned()
        });
        let append = HOPS_PER_APPEND * network.delay_max;
        let hasty = (!self.is_nfs() && self.patience < append).then(|| {
            t!(
                "An append can take {time}, but the client timeout is only {patience}. Clients might keep \
                 retrying and never get an acknowledgement.",
                time = FormattedMs(append),
                patience = FormattedMs(self.patience),
            )
        });
        one.into_iter().chain(short).chain(hasty).collect()
    }
}
