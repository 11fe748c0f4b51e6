package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.CertificateRole;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.shared.net.RoleUri;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the role of a trusted certificate: the one that it states for this cluster, or else that of {@code certificateRoles}. */
public final class CertificateRoles {
    private final String cluster;
    private final List<CertificateRole> configured;

    /** @param group the only one for which a broker may speak; empty: any */
    record Holder(UserRole role, String name, Optional<GroupLimit> group) {}

    public CertificateRoles(String cluster, List<CertificateRole> configured) {
        this.cluster = cluster;
        this.configured = List.copyOf(configured);
    }

    boolean isEmpty() {
        return configured.isEmpty();
    }

    /** @param names of the certificate; the first that has a role counts */
    Optional<Holder> holderOf(List<String> names) {
        Stream<Holder> stated = RoleUri.among(names).stream()
                .filter(uri -> uri.cluster().equals(cluster))
                .flatMap(uri -> Stream.of(UserRole.values())
                        .filter(role -> role.name().toLowerCase(Locale.ROOT).equals(uri.role()))
                        .map(role -> new Holder(role, uri.name(), uri.group())));
        Stream<Holder> assigned = names.stream()
                .filter(name -> !RoleUri.isOne(name))
                .flatMap(name -> configured.stream()
                        .filter(entry -> entry.matches(name))
                        .map(entry ->
                                new Holder(entry.role(), name.substring(name.lastIndexOf('/') + 1), Optional.empty())));
        return Stream.concat(stated, assigned).findFirst();
    }

    /**
     * Whether a certificate is that of a member. The host name counts only where the certificate has no role, because a broker may
     * run on the same machine.
     *
     * @param host of the member, if it is known
     */
    public boolean isOfMember(List<String> names, String id, Optional<String> host) {
        if (names.stream().anyMatch(RoleUri::isOne)) {
            return RoleUri.among(names).contains(new RoleUri(cluster, RoleUri.CONTROLLER, id));
        }
        return holderOf(names)
                .map(holder -> holder.role() == UserRole.CONTROLLER)
                .orElseGet(() -> host.isPresent() && names.stream().anyMatch(host.get()::equalsIgnoreCase));
    }
}
