package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextCells;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.brief.AddressList;
import io.skep.cli.view.brief.WrittenDifferences;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Renders changes in full: a comment that states the action and its reason, followed by the attribute diff. Identical
 * changes to many hosts can be rendered once.
 */
final class ChangeView {

    static final int ATTRIBUTE_COLUMN = 6;

    private static final int MAX_TITLE = 120;

    /** Changes to fewer hosts than this are easier to read one by one. */
    private static final int SMALLEST_GROUP = 3;

    private final ResourceTypes types;
    private final AnsiStyle style;
    private final PlanMetadata metadata;
    private final boolean brief;
    private final TextWidth width;

    /** The key by which changes are grouped: changes with equal keys can be rendered once. */
    private record Likeness(String kind, ChangeDescription description) {}

    ChangeView(ResourceTypes types, AnsiStyle style, PlanMetadata metadata, boolean brief, TextWidth width) {
        this.types = types;
        this.style = style;
        this.metadata = metadata;
        this.brief = brief;
        this.width = width;
    }

    /** Renders planned changes. */
    List<ChangeBlock> planned(List<Change> changes) {
        return render(changes, change -> describe(change));
    }

    /** Renders planned changes. For a resource that is destroyed, shows only the values that identify it. */
    List<ChangeBlock> plannedBriefly(List<Change> changes) {
        return render(changes, change -> {
            ChangeDescription full = describe(change);
            return change instanceof Change.Delete delete && DeletionRows.covers(delete)
                    ? new ChangeDescription(full.symbol(), full.action(), full.notes(), DeletionRows.of(delete))
                    : full;
        });
    }

    private ChangeDescription describe(Change change) {
        return ChangeDescription.planned(brief ? asWritten(change) : change, types, metadata, style);
    }

    private Change asWritten(Change change) {
        return change instanceof Change.Update update
                        && !Kinds.isFromProvider(update.address().kind())
                ? new Change.Update(
                        update.address(),
                        update.before(),
                        update.after(),
                        WrittenDifferences.of(
                                update.address(),
                                update.differences(),
                                types.of(update.address()).schema()))
                : change;
    }

    /** Renders changes that were made outside of skep. */
    List<ChangeBlock> drift(List<Change> changes) {
        return render(changes, ChangeDescription::drift);
    }

    /**
     * Renders the changes in order. A large group of identical changes becomes one block, in place of its first change.
     */
    private List<ChangeBlock> render(List<Change> changes, Function<Change, ChangeDescription> describe) {
        List<ChangeDescription> descriptions = changes.stream()
                .map(describe)
                .map(description -> brief ? description.withoutUnchanged() : description)
                .toList();
        List<Likeness> likenesses = new ArrayList<>();
        Map<Likeness, List<Address>> groups = new HashMap<>();
        for (int index = 0; index < changes.size(); index++) {
            Address address = changes.get(index).address();
            ChangeDescription description = descriptions.get(index);
            boolean mayGroup = brief && !pluralOf(address).isEmpty();
            boolean isOfHost = mayGroup && !address.is(Kinds.SERVICE);
            likenesses.add(new Likeness(address.kind(), isOfHost ? description.withoutIdentity(address) : description));
            if (mayGroup) {
                groups.computeIfAbsent(likenesses.getLast(), _ -> new ArrayList<>())
                        .add(address);
            }
        }
        List<ChangeBlock> blocks = new ArrayList<>();
        for (int index = 0; index < changes.size(); index++) {
            List<Address> group = groups.getOrDefault(likenesses.get(index), List.of());
            if (group.size() < (changes.get(index).address().is(Kinds.SERVICE) ? 2 : SMALLEST_GROUP)) {
                blocks.add(single(changes.get(index), descriptions.get(index)));
            } else if (group.getFirst().equals(changes.get(index).address())) {
                blocks.add(several(group, likenesses.get(index).description()));
            }
        }
        return blocks;
    }

    /** Returns an empty string for a kind of resource whose changes are never grouped. Services often share an image or an env file. */
    private String pluralOf(Address address) {
        return address.is(Kinds.SERVICE) ? "services" : types.heading(address).plural();
    }

    /** Returns an address. A module's service also gets the name that Docker and the impact have for it. */
    static String nameOf(Address address) {
        boolean hasOtherName = address.is(Kinds.SERVICE) && !address.module().isEmpty();
        return ControlCharacters.escapeName(
                address + (hasOtherName ? " (" + ObjectNames.dockerName(address) + ")" : ""));
    }

    private ChangeBlock single(Change change, ChangeDescription description) {
        String address = ControlCharacters.escapeName(change.address());
        Address previousAddress = metadata.moves().get(change.address());
        String text = change instanceof Change.NoOp && previousAddress != null
                ? style.bold("  # " + ControlCharacters.escapeName(previousAddress)) + " has moved to "
                        + style.bold(address) + "\n\n"
                : style.bold("  # " + (brief ? nameOf(change.address()) : address)) + " " + description.action() + "\n"
                        + body(change.address(), description);
        return new ChangeBlock(change.symbol(), /* count= */ 1, address, text);
    }

    private ChangeBlock several(List<Address> addresses, ChangeDescription description) {
        Address first = addresses.getFirst();
        String subject = addresses.size() + " " + pluralOf(first);
        boolean oneName = addresses.stream().allMatch(address -> address.name().equals(first.name()));
        String text = groupHeading(subject, description.pluralAction(), addresses, style, width)
                + body(oneName ? first : Address.of(first.kind(), "*"), description);
        String title = TextCells.clip(subject + ": " + AddressList.text(addresses), MAX_TITLE);
        return new ChangeBlock(description.symbol(), addresses.size(), title, text);
    }

    /** Returns the comment that names a group. It is wrapped in a pipe too, because a group may have thousands of members. */
    static String groupHeading(
            String subject, String action, List<Address> addresses, AnsiStyle style, TextWidth width) {
        String line = "  # " + style.bold(subject) + " " + action + ": " + AddressList.text(addresses);
        return new TextWidth(width.columns(), /* wrapsProse= */ true).wrapLine(line, "#   ") + "\n";
    }

    /** Returns a note as a comment. */
    static String noteLines(String note, TextWidth width) {
        return width.wrapLine("  # (" + note + ")", "#  ") + "\n";
    }

    private String body(Address address, ChangeDescription description) {
        StringBuilder out = new StringBuilder();
        description.notes().forEach(note -> out.append(noteLines(note, width)));
        // Of a replacement, only the symbol before the braces tells whether the new resource comes first.
        boolean needsBraces = !brief || description.symbol().contains("/") || Kinds.isFromProvider(address.kind());
        description
                .rows()
                .filter(rows ->
                        !brief || !rows.isEmpty() || description.symbol().equals("+/-"))
                .ifPresent(rows -> {
                    if (needsBraces) {
                        out.repeat(' ', 3 - description.symbol().length()).append(style.symbol(description.symbol()));
                        out.append(" " + BlockName.of(address).header() + " {\n");
                    }
                    new DiffRowRenderer(style, out, width).write(rows, ATTRIBUTE_COLUMN);
                    out.append(needsBraces ? "    }\n" : "");
                });
        return out.append('\n').toString();
    }
}
