package io.skep.cli.ui.page;

import io.skep.cli.view.CertificateSummary;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.swarm.node.model.ManualDrain;
import java.util.List;
import java.util.Set;

/**
 * A resource that was changed or removed outside of skep. As in {@code skep status}, values are left out: one that was set
 * by hand may be a secret that skep does not know.
 */
record DriftRow(String address, boolean gone, List<String> attributes) {

    private static final Set<String> HOST_KINDS = Set.of("host", "engine", "node");

    /** Returns the drift, except for what is reported as a certificate's status, a stopped host or a manual drain. */
    static List<DriftRow> list(RefreshResult refresh) {
        return refresh.drift().stream()
                .filter(change -> !CertificateSummary.isStatusOnlyChange(change))
                .filter(change -> !HOST_KINDS.contains(change.address().kind())
                        || !refresh.context()
                                .observed(change.address().as("host"))
                                .isStopped())
                .map(change -> new DriftRow(
                        change.address().toString(), !(change instanceof Change.Update), attributes(change, refresh)))
                .filter(row -> row.gone() || !row.attributes().isEmpty())
                .toList();
    }

    private static List<String> attributes(Change change, RefreshResult refresh) {
        boolean drained = ManualDrain.drainedAt(refresh.context().outputs(change.address()))
                .isPresent();
        return change instanceof Change.Update update
                ? update.differences().stream()
                        .map(Difference::path)
                        .filter(path -> !(drained && path.equals("availability")))
                        .toList()
                : List.of();
    }
}
