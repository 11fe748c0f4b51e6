package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.tls.Certificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Collects when the certificates that are in use expire. */
@NullMarked
final class CertificateExpiries {

    /** As the alerts have it. */
    private static final Duration WARNING = Duration.ofDays(14);

    private static final String WHAT = "certificates";

    private record Holder(String name, Instant expiry) {}

    private final List<Holder> holders = new ArrayList<>();
    private final List<Finding> unknown = new ArrayList<>();

    /** @param expiryMs 0: the holder has no certificate */
    void add(String holder, long expiryMs) {
        if (expiryMs > 0) {
            holders.add(new Holder(holder, Instant.ofEpochMilli(expiryMs).truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    void addBrokers(List<GroupStatus> groups) {
        for (GroupStatus group : groups) {
            for (ReplicaStatus replica : group.getReplicasList()) {
                add(
                        "replica " + replica.getBrokerId() + " of " + Groups.name(group.getGroup()),
                        replica.getCertificateExpiryMs());
            }
        }
    }

    void addOperator(Session session) {
        String file = session.loginOptions().get("cert");
        try {
            if (file != null) {
                add(
                        "this operator",
                        Certificates.read(Path.of(file))
                                .get(0)
                                .getNotAfter()
                                .toInstant()
                                .toEpochMilli());
            }
        } catch (IOException e) {
            addUnknown("this operator", String.valueOf(e.getMessage()), "check the file of --cert");
        }
    }

    void addUnknown(String holder, String why, String remedy) {
        unknown.add(Finding.warn(WHAT, holder + ": the expiry is unknown (" + why + ")", remedy));
    }

    /** @param brief whether the certificates that are valid for long enough share one finding */
    List<Finding> findings(Instant now, boolean brief) {
        List<Finding> findings = new ArrayList<>();
        List<Finding> valid = new ArrayList<>();
        for (Holder holder :
                holders.stream().sorted(Comparator.comparing(Holder::expiry)).toList()) {
            boolean well = holder.expiry().isAfter(now.plus(WARNING));
            (well ? valid : findings)
                    .add(Finding.of(
                            WHAT,
                            well,
                            holder.name()
                                    + (holder.expiry().isAfter(now) ? " expires at " : " expired at ")
                                    + holder.expiry(),
                            "renew it; see \"Renewing certificates\" in docs/security.md"));
        }
        if (brief && valid.size() > 1) {
            findings.add(new Finding(
                    WHAT,
                    valid.get(0).found() + ", and " + (valid.size() - 1) + " more no earlier; --all lists them",
                    ""));
        } else {
            findings.addAll(valid);
        }
        findings.addAll(unknown);
        return findings;
    }
}
