package io.skep.cli.view;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a survey tells of certificates: until when they are valid, and which are not in order. */
record CertificateSummary(RefreshResult survey) {

    private static final String VALID = "valid";
    private static final String CERTIFICATE = "certificate";
    private static final Set<String> STANDINGS = Set.of(CERTIFICATE, "tls." + CERTIFICATE);
    private static final Set<String> KINDS = Set.of("tls", "client", "engine");
    private static final int DAY = 10;

    /** Whether any engine has one. */
    boolean engines() {
        return survey.seen().keySet().stream()
                .anyMatch(address ->
                        address.kind().equals("engine") && !until(address).isEmpty());
    }

    /** The day on which an engine's ends; empty where it has none. */
    String until(Address engine) {
        return ends(survey.window().outputs(engine)).map(CertificateSummary::day).orElse("");
    }

    /** The line that tells of the authority; empty where there is none. */
    String text() {
        return survey.seen().keySet().stream()
                .filter(address -> address.kind().equals("tls"))
                .findFirst()
                .flatMap(authority -> ends(survey.window().outputs(authority)))
                .map(end -> "Certificate authority: valid until " + day(end) + "\n")
                .orElse("");
    }

    /** What somebody should look after. */
    List<String> cares() {
        List<String> cares = new ArrayList<>();
        survey.seen()
                .forEach((address, seen) -> standing(address, seen)
                        .filter(standing -> !standing.equals(VALID))
                        .ifPresent(standing -> cares.add(sentence(address, standing))));
        return cares;
    }

    /** When the certificate ends that a resource's outputs tell of. */
    static Optional<String> ends(Entries outputs) {
        return Values.textOf(outputs, "certificate_expires").or(() -> Values.textOf(outputs, "expires"));
    }

    /** How the certificate of a resource stands; empty where it has none. */
    static Optional<String> standing(Address address, Observed seen) {
        if (!KINDS.contains(address.kind()) || !(seen instanceof Observed.Present(Entries values, Entries _))) {
            return Optional.empty();
        }
        return Values.textOf(address.kind().equals("engine") ? Values.entriesOf(values, "tls") : values, CERTIFICATE);
    }

    private static String sentence(Address address, String standing) {
        String whose = switch (address.kind()) {
            case "engine" -> "The certificate of the engine on " + address.label();
            case "client" -> "The certificate of client " + address.name();
            default -> "The certificate authority";
        };
        boolean verb = standing.matches("(ends|expired|lacks|trusts) .*");
        String said =
                address.kind().equals("tls") && !verb ? ": " + standing : verb ? " " + standing : " is " + standing;
        return whose + said + "; plan and apply mend it.";
    }

    /** Whether nothing but the standing of a certificate differs, which nobody changed: it is told in words of its own. */
    static boolean onlyAge(Change change) {
        return change instanceof Change.Update update
                && KINDS.contains(update.address().kind())
                && update.differences().stream().allMatch(each -> STANDINGS.contains(each.path()));
    }

    private static String day(String moment) {
        return moment.length() > DAY ? moment.substring(0, DAY) : moment;
    }
}
