package io.skep.plans.core.format;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.StateOnlyStep;
import io.skep.plans.core.state.JournalEntry;
import java.util.Map;

/**
 * The names that identify types in plan files and journals. They are part of the file format and must not change when a
 * Java type is renamed.
 */
public final class StoredTypeNames {
    /**
     * The names of all changes, all journal entries and the planner's own steps. Other steps are named by their
     * resource types.
     */
    public static final Map<String, Class<?>> BUILT_IN = Map.ofEntries(
            Map.entry("no-op", Change.NoOp.class),
            Map.entry("create", Change.Create.class),
            Map.entry("update", Change.Update.class),
            Map.entry("replace", Change.Replace.class),
            Map.entry("delete", Change.Delete.class),
            Map.entry("forget", Change.Forget.class),
            Map.entry("opened", JournalEntry.Opened.class),
            Map.entry("begun", JournalEntry.Begun.class),
            Map.entry("done", JournalEntry.Done.class),
            Map.entry("failed", JournalEntry.Failed.class),
            Map.entry("settled", JournalEntry.Settled.class),
            Map.entry("gone", JournalEntry.Gone.class),
            Map.entry("moved", JournalEntry.Moved.class),
            Map.entry("outputs", JournalEntry.Outputs.class),
            Map.entry("closed", JournalEntry.Closed.class),
            Map.entry("take-note", StateOnlyStep.class),
            Map.entry("of-former", DeposedStep.class));

    private StoredTypeNames() {}
}
