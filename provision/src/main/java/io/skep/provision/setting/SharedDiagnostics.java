package io.skep.provision.setting;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Merges the same diagnostic of several hosts into one, whose detail lists the hosts. With the lead {@code "user.ann on "} and the
 * detail {@code ": there is no group ops."}, two hosts give {@code user.ann on a and b: there is no group ops.}
 */
final class SharedDiagnostics {
    private static final int MAX_LISTED_HOSTS = 5;

    private record Text(String lead, Diagnostic rest) {}

    private record Scope(Set<Address> hosts, SortedSet<Address> resources) {}

    private final Map<Text, Scope> scopes = new LinkedHashMap<>();

    /**
     * Adds a diagnostic of one host.
     *
     * @param resources for a warning, the resources in whose blocks the user can accept that warning
     * @param lead the text that comes before the hosts
     * @param rest the diagnostic, whose detail comes after the hosts
     */
    void add(Address host, List<Address> resources, String lead, Diagnostic rest) {
        Scope scope =
                scopes.computeIfAbsent(new Text(lead, rest), _ -> new Scope(new LinkedHashSet<>(), new TreeSet<>()));
        scope.hosts().add(host);
        scope.resources().addAll(resources);
    }

    List<Diagnostic> toList() {
        List<Diagnostic> diagnostics = new ArrayList<>();
        scopes.forEach((text, scope) -> diagnostics.add(complete(text, scope)));
        return diagnostics;
    }

    private static Diagnostic complete(Text text, Scope scope) {
        String hosts = Wording.list(scope.hosts().stream().map(Address::label).toList(), MAX_LISTED_HOSTS);
        Diagnostic whole =
                text.rest().withDetail(text.lead() + hosts + text.rest().detail());
        List<String> resources =
                scope.resources().stream().map(Address::toString).toList();
        return whole.tag().map(tag -> whole.asWarning(tag.about(resources))).orElse(whole);
    }
}
