package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.plan.summary.AddressList;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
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

    /** Fewer changes than this are easier to read one by one. */
    private static final int SMALLEST_GROUP = 3;

    private final ResourceTypes types;
    private final AnsiStyle style;
    private final PlanMetadata metadata;
    private final boolean grouped;
    private final TextWidth width;

    /** The key by which changes are grouped: changes with equal keys can be rendered once. */
    private record Likeness(String kind, ChangeDescription description) {}

    ChangeView(ResourceTypes types, AnsiStyle style, PlanMetadata metadata, boolean grouped, TextWidth width) {
        this.types = types;
        this.style = style;
        this.metadata = metadata;
        this.grouped = grouped;
        this.width = width;
    }

    /** Renders planned changes. */
    List<ChangeBlock> planned(List<Change> changes) {
        return render(changes, change -> ChangeDescription.planned(change, types, metadata, style));
    }

    /** Renders planned changes. For a resource that is destroyed, shows only the values that identify it. */
    List<ChangeBlock> plannedBriefly(List<Change> changes) {
        return render(changes, change -> {
            ChangeDescription full = ChangeDescription.planned(change, types, metadata, style);
            return change instanceof Change.Delete delete && DeletionRows.covers(delete)
                    ? new ChangeDescription(full.symbol(), full.action(), full.notes(), DeletionRows.of(delete))
                    : full;
        });
    }

    /** Renders changes that were made outside of skep. */
    List<ChangeBlock> drift(List<Change> changes) {
        return render(changes, ChangeDescription::drift);
    }

    /**
     * Renders the changes in order. A large group of identical changes becomes one block, in place of its first change.
     */
    private List<ChangeBlock> render(List<Change> changes, Function<Change, ChangeDescription> describe) {
        List<ChangeDescription> descriptions = changes.stream().map(describe).toList();
        List<Likeness> likenesses = new ArrayList<>();
        Map<Likeness, List<Address>> groups = new HashMap<>();
        for (int index = 0; index < changes.size(); index++) {
            Address address = changes.get(index).address();
            ChangeDescription description = descriptions.get(index);
            // A kind of resource allows grouping by giving its heading a plural, such as "hosts".
            boolean mayGroup = grouped && !types.heading(address).plural().isEmpty();
            likenesses.add(new Likeness(address.kind(), mayGroup ? description.withoutIdentity(address) : description));
            if (mayGroup) {
                groups.computeIfAbsent(likenesses.getLast(), _ -> new ArrayList<>())
                        .add(address);
            }
        }
        List<ChangeBlock> blocks = new ArrayList<>();
        for (int index = 0; index < changes.size(); index++) {
            List<Address> group = groups.getOrDefault(likenesses.get(index), List.of());
            if (group.size() < SMALLEST_GROUP) {
                blocks.add(single(changes.get(index), descriptions.get(index)));
            } else if (group.getFirst().equals(changes.get(index).address())) {
                blocks.add(several(group, likenesses.get(index).description()));
            }
        }
        return blocks;
    }

    private ChangeBlock single(Change change, ChangeDescription description) {
        String address = ControlCharacters.escapeName(change.address());
        Address previousAddress = metadata.moves().get(change.address());
        String text = change instanceof Change.NoOp && previousAddress != null
                ? style.bold("  # " + ControlCharacters.escapeName(previousAddress)) + " has moved to "
                        + style.bold(address) + "\n\n"
                : style.bold("  # " + address) + " " + description.action() + "\n"
                        + body(change.address(), description);
        return new ChangeBlock(change.symbol(), /* count= */ 1, address, text);
    }

    private ChangeBlock several(List<Address> addresses, ChangeDescription description) {
        Address first = addresses.getFirst();
        String subject = addresses.size() + " " + types.heading(first).plural();
        List<String> lines = AddressList.lines(addresses);
        StringBuilder text = new StringBuilder(style.bold("  # " + subject) + " " + description.pluralAction() + ":\n");
        text.append(addressLines(lines, style, width));
        boolean oneName = addresses.stream().allMatch(address -> address.name().equals(first.name()));
        text.append(body(oneName ? first : Address.of(first.kind(), "*"), description));
        String title = subject + ": " + lines.getFirst() + (lines.size() > 1 ? " ..." : "");
        return new ChangeBlock(description.symbol(), addresses.size(), title, text.toString());
    }

    /** Returns the lines of an {@link AddressList} as comments. */
    static String addressLines(List<String> lines, AnsiStyle style, TextWidth width) {
        StringBuilder text = new StringBuilder();
        lines.forEach(line ->
                text.append(style.bold(width.wrapLine("  #   " + line, "#   "))).append('\n'));
        return text.toString();
    }

    /** Returns a note as a comment. */
    static String noteLines(String note, TextWidth width) {
        return width.wrapLine("  # (" + note + ")", "#  ") + "\n";
    }

    private String body(Address address, ChangeDescription description) {
        StringBuilder out = new StringBuilder();
        description.notes().forEach(note -> out.append(noteLines(note, width)));
        description.rows().ifPresent(rows -> {
            out.repeat(' ', 3 - description.symbol().length()).append(style.symbol(description.symbol()));
            out.append(" " + BlockName.of(address).header() + " {\n");
            new DiffRowRenderer(style, out).write(rows, ATTRIBUTE_COLUMN);
            out.append("    }\n");
        });
        return out.append('\n').toString();
    }
}
