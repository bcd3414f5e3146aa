package io.skep.cli.view.plan;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.diff.DifferenceTree;
import io.skep.cli.view.diff.InducedCauses;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.network.SuccessorNames;
import io.skep.swarm.secret.FileEdits;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a plan says about one change, without the address. Two changes look the same if their descriptions are equal.
 *
 * @param notes the reason for the change and the origin of the resource
 * @param rows the attribute diff, or empty if the change has no body
 */
record ChangeDescription(String symbol, String action, List<String> notes, Optional<List<DiffRow>> rows) {

    /** Describes a planned change. */
    static ChangeDescription planned(Change change, ResourceTypes types, PlanMetadata metadata, AnsiStyle style) {
        String action = switch (change) {
            // A plan shows a NoOp only for an import or a move, and ChangeView words a move itself.
            case Change.NoOp _ -> "will be imported";
            case Change.Create create -> create.isRead() ? "will be read during apply" : "will be created";
            case Change.Update _ -> "will be updated in place";
            case Change.Replace replace ->
                (replace.cause() == Change.Cause.TAINTED ? "is tainted, so must be " : "must be ")
                        + style.red("replaced");
            case Change.Delete _ -> "will be " + style.red("destroyed");
            case Change.Forget _ -> "will be removed from the state, but will not be destroyed";
        };
        String reason = switch (change) {
            case Change.NoOp _ -> "";
            case Change.Update update ->
                update.differences().isEmpty() ? reasonWithoutDifferences(update, types, metadata) : "";
            case Change.Create create -> JsonFragments.reason(create);
            case Change.Replace replace ->
                switch (replace.cause()) {
                    case DIFFERENCES, NEEDS -> "";
                    case TAINTED, REQUESTED, TRIGGERED -> JsonFragments.reason(replace);
                };
            case Change.Delete delete -> reasonOf(delete);
            case Change.Forget forget -> forget.reason();
        };
        List<String> notes = because(reason);
        InducedCauses.describe(change.address(), change.differences()).forEach(cause -> notes.addAll(because(cause)));
        if (change instanceof Change.Update update) {
            notes.addAll(Diffing.of(types.of(update.address())).notes(update));
        }
        if (change instanceof Change.Replace replace
                && replace.createBeforeDestroy()
                && change.address().is(Kinds.SECRET)) {
            notes.add("the swarm may keep the old value for a rollback, until the next release");
        }
        if (endsRollback(change)) {
            notes.add("this ends the rollback");
        }
        if (change.address().is(Kinds.NETWORK)) {
            SuccessorNames.fromStored(metadata.forecasts(), change.address())
                    .ifPresent(name -> notes.add("the new network is named " + name));
        }
        FileEdits.fromStored(metadata.forecasts(), change.address()).ifPresent(edit -> {
            notes.add(describe(edit));
            notes.add("its content is hidden, because the stack's public_files does not list it");
        });
        if (change instanceof Change.Delete delete
                && delete.address().is(Kinds.VOLUME)
                && LocalVolumeSpec.of(delete.before()).implied()) {
            notes.add("the Docker volume and its data stay, unless the impact lists them as deleted");
        }
        if (change instanceof Change.Replace replace && replace.forgetsOld()) {
            notes.add("the old object will not be destroyed, because its lifecycle has destroy = false");
        }
        if (change instanceof Change.NoOp || change instanceof Change.Update || change instanceof Change.Replace) {
            origins(change, metadata).forEach(origin -> notes.add(ControlCharacters.escapeName(origin)));
        }
        return new ChangeDescription(change.symbol(), action, notes, plannedRows(change));
    }

    /** Returns a mutable list of notes on where a resource is moved or imported from. They are not escaped. */
    static List<String> origins(Change change, PlanMetadata metadata) {
        List<String> notes = new ArrayList<>();
        Address previousAddress = metadata.moves().get(change.address());
        if (previousAddress != null) {
            notes.add("moved from " + previousAddress);
        }
        String importId = metadata.imports().get(change.address());
        if (importId != null) {
            notes.add("imported from \"" + importId + "\"");
        }
        return notes;
    }

    private static boolean endsRollback(Change change) {
        return change instanceof Change.Update update
                && update.address().is(Kinds.SERVICE)
                && update.before().get(ServiceSchema.ROLLED_BACK).equals(Values.bool(true));
    }

    private static String describe(FileEdits.FileEdit edit) {
        return ControlCharacters.escapeName(edit.path()) + " changed"
                + edit.lines()
                        .map(lines -> lines.added() + lines.removed() == 0
                                ? " only in its line endings"
                                : ": " + Wording.count(lines.added(), "line") + " added, " + lines.removed()
                                        + " removed")
                        .orElse("");
    }

    /** Returns why a resource is destroyed, or an empty string if the user has asked to destroy everything. */
    static String reasonOf(Change.Delete delete) {
        return delete.reason().equals(Change.Delete.TEARDOWN_REASON) ? "" : delete.reason();
    }

    private static Optional<List<DiffRow>> plannedRows(Change change) {
        return switch (change) {
            case Change.Update update -> ownRows(change, update.differences(), update.after());
            case Change.Replace replace -> ownRows(change, replace.differences(), replace.after());
            case Change.NoOp _, Change.Create _, Change.Delete _, Change.Forget _ -> rows(change);
        };
    }

    /** Returns the rows without the {@link InducedCauses}, or empty if those tell the whole change. */
    private static Optional<List<DiffRow>> ownRows(Change change, List<Difference> differences, Entries after) {
        List<Difference> own = differences.stream()
                .filter(difference -> difference.inducedBy().isEmpty())
                .map(difference -> withHostLabels(change.address(), difference))
                .toList();
        // Only the symbol in front of the body tells that a replacement is created first.
        boolean needsSymbol = change instanceof Change.Replace replace && replace.createBeforeDestroy();
        return own.isEmpty() && !differences.isEmpty() && !needsSymbol
                ? Optional.empty()
                : Optional.of(rows(change, own, after));
    }

    /** Names the hosts of a volume that moves as its creation and the impact do, unless they share a label. */
    private static Difference withHostLabels(Address address, Difference difference) {
        if ((address.is(Kinds.VOLUME) || address.is(Kinds.BACKUP))
                && difference.path().equals(Kinds.HOST)
                && difference.before() instanceof Value.Text(String before)
                && difference.after() instanceof Value.Text(String after)) {
            Value from = Values.text(Address.parseReference(Kinds.HOST, before).label());
            Value to = Values.text(Address.parseReference(Kinds.HOST, after).label());
            return from.equals(to) ? difference : new Difference(Kinds.HOST, from, to, difference.forcesReplacement());
        }
        return difference;
    }

    /**
     * Explains an update that changes no attribute. The planner repeats a change that failed or was interrupted, even
     * if the resource now matches the topology. A moved resource gets no reason, because it has a note of its own.
     */
    private static String reasonWithoutDifferences(Change.Update update, ResourceTypes types, PlanMetadata metadata) {
        if (metadata.moves().containsKey(update.address())) {
            return "";
        }
        // After skep recover, a host is updated once, because a refresh cannot see all of its settings.
        return update.address().is(Kinds.HOST)
                        || Diffing.of(types.of(update.address())).updatesExisting()
                ? "skep takes it over, or its last change did not succeed"
                : "its last change did not succeed; this checks that it works again";
    }

    /** Describes a change that was made outside of skep. */
    static ChangeDescription drift(Change change) {
        String action = switch (change) {
            case Change.Create _ -> "has been created";
            case Change.NoOp _, Change.Update _, Change.Replace _ -> "has changed";
            case Change.Delete _ -> "has been deleted";
            case Change.Forget _ -> "no longer exists";
        };
        String reason = switch (change) {
            case Change.Delete delete -> delete.reason();
            case Change.Forget forget -> forget.reason();
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Replace _ -> "";
        };
        return new ChangeDescription(change.symbol(), action, because(reason), rows(change));
    }

    /** Returns the description without the rows that count unchanged attributes. Unchanged lines and elements keep their place. */
    ChangeDescription withoutUnchanged() {
        return new ChangeDescription(symbol, action, notes, rows.map(ChangeDescription::withoutUnchanged));
    }

    private static List<DiffRow> withoutUnchanged(List<DiffRow> rows) {
        return rows.stream()
                .filter(row ->
                        !(row instanceof DiffRow.Hidden hidden && hidden.noun().equals("attribute")))
                .map(row -> row instanceof DiffRow.Group group
                        ? new DiffRow.Group(
                                group.symbol(),
                                group.name(),
                                group.open(),
                                withoutUnchanged(group.rows()),
                                group.close(),
                                group.forcesReplacement())
                        : row)
                .toList();
    }

    /** Returns the action for several resources. */
    String pluralAction() {
        return action.replaceFirst("^has ", "have ").replaceFirst("exists$", "exist");
    }

    /**
     * Returns the description with placeholders for the host's identity, so that the same change on different hosts
     * compares equal. Placeholders replace the key in the {@code name} attribute, the value of the {@code host}
     * attribute, and the addresses of the host and of its engine and node.
     */
    ChangeDescription withoutIdentity(Address address) {
        String key = address.unquotedKey().orElse(address.name());
        return new ChangeDescription(
                symbol,
                action,
                notes.stream().map(note -> withoutAddress(note, address)).toList(),
                rows.map(all -> all.stream()
                        .map(row -> row instanceof DiffRow.Leaf leaf
                                ? new DiffRow.Leaf(
                                        leaf.symbol(),
                                        leaf.name(),
                                        textWithoutIdentity(leaf, key, address),
                                        leaf.forcesReplacement())
                                : row)
                        .toList()));
    }

    private static String textWithoutIdentity(DiffRow.Leaf leaf, String key, Address address) {
        if (leaf.name().equals("name")) {
            return leaf.text().replace(key + "\"", "<key>\"");
        }
        // The pattern matches one host that is set or removed, but not a change from one host to another.
        if (leaf.name().equals(Kinds.HOST) && leaf.text().matches("\"[^ ]*\"( -> null)?")) {
            return "<its host>";
        }
        return withoutAddress(leaf.text(), address);
    }

    /** Replaces the addresses of the host, its engine and its node with placeholders, also inside quoted strings. */
    private static String withoutAddress(String text, Address address) {
        String result = text;
        for (String kind : List.of(Kinds.HOST, Kinds.ENGINE, Kinds.NODE)) {
            if (result.contains(kind + ".")) {
                String own = address.as(kind).toString();
                String quoted = own.replace("\\", "\\\\").replace("\"", "\\\"");
                result = result.replaceAll(
                        "(?<![\\w.-])(?:" + Pattern.quote(own) + "|" + Pattern.quote(quoted) + ")(?![\\w.\\[-])",
                        "<its " + kind + ">");
            }
        }
        return result;
    }

    /** Returns a mutable list with the reason as its only note, or with no note if the reason is empty. */
    private static List<String> because(String reason) {
        return new ArrayList<>(reason.isEmpty() ? List.of() : List.of("because " + ControlCharacters.escape(reason)));
    }

    private static Optional<List<DiffRow>> rows(Change change) {
        return switch (change) {
            case Change.NoOp _, Change.Forget _ -> Optional.empty();
            case Change.Create create -> Optional.of(DiffRows.ofValue("+", create.after()));
            case Change.Delete delete ->
                Optional.of(DiffRows.ofValue("-", ProviderValues.shown(delete.address(), delete.before())));
            case Change.Update update -> Optional.of(rows(change, update.differences(), update.after()));
            case Change.Replace replace -> Optional.of(rows(change, replace.differences(), replace.after()));
        };
    }

    private static List<DiffRow> rows(Change change, List<Difference> differences, Entries after) {
        List<Difference> shown = differences.stream()
                .map(difference -> CertificateHealth.inWords(change.address(), difference))
                .toList();
        return DifferenceTree.toRows(shown, after);
    }
}
