package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.model.Change;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Refuses the changes for which Terraform would run a provisioner. One that would not run is no obstacle. */
public final class Provisioners {
    private static final Pattern DOWNLOAD = Pattern.compile(Pattern.quote(ModuleCache.DIRECTORY) + "/[^/]+");

    private Provisioners() {}

    public static List<Diagnostic> check(Directives directives, Collection<Change> changes) {
        return directives.provisioners().stream()
                .flatMap(provisioner -> changes.stream()
                        .filter(change -> change instanceof Change.Replace
                                || (provisioner.atDestroy()
                                        ? change instanceof Change.Delete
                                        : change instanceof Change.Create))
                        .filter(change -> FormerAddresses.of(change.address(), directives).stream()
                                .anyMatch(provisioner.block()::includes))
                        .limit(1)
                        .map(change -> Diagnostic.error(
                                        "Unsupported Terraform feature",
                                        "skep does not support provisioners, and this one would run when "
                                                + change.address() + " is "
                                                + (provisioner.atDestroy() ? "destroyed." : "created."),
                                        provisioner.range())
                                .withHint("Use a hook block, or a host setting such as file or package."
                                        + removalAdvice(provisioner)
                                                .map(advice -> " " + advice)
                                                .orElse(""))
                                .with(DiagnosticKind.PROVISIONER)))
                .distinct()
                .toList();
    }

    /** Returns how to get rid of a provisioner in a downloaded module, from which the user cannot delete it. */
    public static Optional<String> removalAdvice(Directives.Provisioner provisioner) {
        Matcher download = DOWNLOAD.matcher(provisioner.range().file());
        String module = provisioner.block().levels().stream()
                .filter(Address::isModule)
                .map(level -> level.block().toString())
                .collect(Collectors.joining("."));
        return download.lookingAt()
                ? Optional.of(module + " is downloaded, and may not be edited. Choose a version or an input with which"
                        + " it has no provisioner. Or copy " + download.group() + " into your repository, delete the"
                        + " provisioner there, and make the copy the source of the module block.")
                : Optional.empty();
    }
}
