package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import java.util.Comparator;
import java.util.List;

/** Looks up and edits what a procedure leaves to the operator: the roles, ids and files of the group's replicas. */
public final class Replicas {
    static final String CONF = "/etc/mqcontroller/broker.conf";
    static final String THREE_IN_SYNC = "(?s)is ok.*SyncStateSet \\[\\d+,\\d+,\\d+]";

    private static final String DESCRIBE = "mqctl group describe " + GROUP;

    private final Site site;

    public Replicas(Site site) {
        this.site = site;
    }

    public String master() {
        return site.await(WORKSTATION, DESCRIBE + " -o plain | grep -P '\\tmaster' | grep -oP '[\\d.]+(?=:10911)'", "");
    }

    List<String> masterLast() {
        return masterLast(BROKERS);
    }

    List<String> masterLast(List<String> machines) {
        String master = master();
        return machines.stream().sorted(Comparator.comparing(master::equals)).toList();
    }

    String slave() {
        return masterLast().get(0);
    }

    String id(String machine) {
        return site.await(machine, "cut -d'#' -f3 /var/lib/rocketmq/store/brokerIdentity", "\\d");
    }

    void awaitListed(String machine) {
        site.await(WORKSTATION, DESCRIBE, machine + ":10911 +(master|slave)");
    }

    public void awaitInSync() {
        site.run(WORKSTATION, "mqctl group check " + GROUP + " --wait");
        site.await(WORKSTATION, DESCRIBE, THREE_IN_SYNC);
    }

    /** Replaces the lines with the same keys. */
    void set(String machine, String... lines) {
        for (String line : lines) {
            remove(machine, line.substring(0, line.indexOf('=')));
            site.run(machine, "echo '" + line + "' >> " + CONF);
        }
    }

    void remove(String machine, String key) {
        site.run(machine, "sed -i '/^" + key + " *=/d' " + CONF);
    }
}
