package io.skep.cli.ui.page;

import io.skep.cli.ui.watch.FleetReadings;
import io.skep.cli.view.CertificateSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A certificate and its expiry. */
record CertificateRow(Kind kind, String name, Instant expires, Tone tone) {

    /** What a certificate is for. */
    enum Kind {
        SWARM_CA,
        NODE,
        TLS_CA,
        ENGINE,
        CLIENT
    }

    private static final Map<String, Kind> BY_RESOURCE_KIND =
            Map.of("tls", Kind.TLS_CA, "engine", Kind.ENGINE, "client", Kind.CLIENT);

    /** Returns all certificates, the first to expire first. */
    static List<CertificateRow> list(FleetReadings readings, Instant now) {
        List<CertificateRow> rows = new ArrayList<>();
        readings.overview()
                .flatMap(swarm -> swarm.status().caExpiry())
                .ifPresent(expiry -> rows.add(of(Kind.SWARM_CA, "swarm", expiry, now)));
        readings.hosts().value().ifPresent(hosts -> {
            hosts.nodes()
                    .forEach(node -> node.certificateExpiry()
                            .ifPresent(expiry -> rows.add(of(Kind.NODE, node.name(), expiry, now))));
            BY_RESOURCE_KIND.forEach((resourceKind, kind) -> hosts.refresh()
                    .context()
                    .outputs(resourceKind)
                    .forEach((address, outputs) -> CertificateSummary.expiry(outputs)
                            .filter(expiry -> !expiry.isEmpty())
                            .ifPresent(expiry -> rows.add(of(kind, address.label(), Instant.parse(expiry), now)))));
        });
        rows.sort(Comparator.comparing(CertificateRow::expires).thenComparing(CertificateRow::kind));
        return rows;
    }

    private static CertificateRow of(Kind kind, String name, Instant expires, Instant now) {
        // An engine renews its node certificate by itself, so only its last day is a reason to worry.
        Duration notice = Duration.ofDays(kind == Kind.NODE ? 1 : 30);
        return new CertificateRow(
                kind,
                name,
                expires,
                !expires.isAfter(now) ? Tone.ERROR : expires.isBefore(now.plus(notice)) ? Tone.WARNING : Tone.OK);
    }
}
