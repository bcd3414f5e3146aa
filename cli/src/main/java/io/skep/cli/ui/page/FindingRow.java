package io.skep.cli.ui.page;

import io.skep.provision.doctor.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A finding of {@code doctor}, once for all the hosts that have it. */
record FindingRow(Tone tone, String check, List<String> hosts, String message, String remedy) {

    static List<FindingRow> group(List<Finding> findings) {
        Map<Finding, List<String>> hosts = new LinkedHashMap<>();
        for (Finding finding : findings) {
            String message = finding.host().isEmpty()
                    ? finding.message()
                    : finding.message().replace(": " + finding.host() + ": ", ": ");
            List<String> affected = hosts.computeIfAbsent(
                    new Finding(finding.fatal(), finding.check(), "", message, finding.remedy()),
                    _ -> new ArrayList<>());
            if (!finding.host().isEmpty()) {
                affected.add(finding.host());
            }
        }
        return hosts.entrySet().stream()
                .map(group -> new FindingRow(
                        group.getKey().fatal() ? Tone.ERROR : Tone.WARNING,
                        group.getKey().check(),
                        group.getValue(),
                        group.getKey().message(),
                        group.getKey().remedy()))
                .sorted(Comparator.comparing(FindingRow::tone))
                .toList();
    }
}
