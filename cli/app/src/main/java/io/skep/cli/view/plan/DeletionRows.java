package io.skep.cli.view.plan;

import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRows;
import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the short view shows of a resource that is destroyed: the values that say which one it is, where its data lies,
 * and what removing a host setting does to the host.
 */
final class DeletionRows {
    private static final List<String> IDENTIFYING =
            List.of("name", "names", "image", "host", "driver", "role", "path", "device", "repository");

    private static final String ON_REMOVAL = "on_removal";

    private DeletionRows() {}

    /** Returns whether a change is shortened. Only a provider knows which values identify its resource. */
    static boolean covers(Change change) {
        return change instanceof Change.Delete
                && !Kinds.isFromProvider(change.address().kind());
    }

    /** Returns the rows, or empty if the resource has none of these values. */
    static Optional<List<DiffRow>> of(Change.Delete delete) {
        Entries before = delete.before();
        List<DiffRow> rows = new ArrayList<>();
        IDENTIFYING.forEach(name -> rows.addAll(rowsOf(name, before.get(name))));
        rows.addAll(rowsOf("volumes", mountSources(before)));
        rows.addAll(rowsOf(ON_REMOVAL, before.get(ON_REMOVAL)));
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows);
    }

    private static List<DiffRow> rowsOf(String name, Value value) {
        Entries attribute = value instanceof Value.Nothing ? Entries.NONE : Entries.NONE.with(name, value);
        return DiffRows.ofValue("", attribute).stream()
                .map(DeletionRows::asRemoved)
                .toList();
    }

    /** An anonymous volume has no source, so its target stands for it. */
    private static Value mountSources(Entries values) {
        return new Value.Items(Values.itemsOf(values, "mount").stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .filter(mount -> !mount.get("type").equals(Values.text("tmpfs")))
                .map(mount -> mount.get(mount.get("source") instanceof Value.Nothing ? "target" : "source"))
                .toList());
    }

    private static DiffRow asRemoved(DiffRow row) {
        return switch (row) {
            case DiffRow.Leaf leaf -> new DiffRow.Leaf("-", leaf.name(), leaf.text(), false);
            case DiffRow.Group group ->
                new DiffRow.Group("-", group.name(), group.open(), group.rows(), group.close(), false);
            case DiffRow.Line _, DiffRow.Hidden _ -> row;
        };
    }
}
