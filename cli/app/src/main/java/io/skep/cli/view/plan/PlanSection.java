package io.skep.cli.view.plan;

import java.util.List;

/** The rendered changes under one heading of a plan. */
public record PlanSection(String heading, List<ChangeBlock> blocks) {

    public PlanSection {
        blocks = List.copyOf(blocks);
    }

    /** Returns the number of changes in this section. */
    public int count() {
        return blocks.stream().mapToInt(ChangeBlock::count).sum();
    }
}
