package io.skep.swarm.stack;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.adapt.AdaptDefaults;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.warning.StackWarnings;
import java.util.List;
import java.util.function.Function;

/**
 * Loads a stack that has an {@code adapt} block. For such a stack, {@code build} is true by default. Version 2 also has a
 * longer {@code wait}.
 *
 * @param loader loads a block without adding these defaults
 */
record AdaptedLoad(EvaluatedBlock block, Function<EvaluatedBlock, List<Resource>> loader) {

    List<Resource> resources() {
        Diagnostics diagnostics = new Diagnostics();
        List<Resource> resources = loader.apply(block.withBody(withDefaults()).withDiagnostics(diagnostics));
        // An adapt block says that the files were written for docker compose, so docker stack deploy is irrelevant.
        diagnostics.list().stream()
                .filter(diagnostic -> !StackWarnings.DIFFERS_FROM_STACK_DEPLOY.matches(diagnostic))
                .forEach(block.diagnostics()::add);
        if (!diagnostics.hasErrors()) {
            StackReader.quiet(block).project().ifPresent(this::compareWithCompose);
        }
        return resources;
    }

    private void compareWithCompose(ComposeProject project) {
        if (!project.variables().followsCompose() && block.body().get("adapt") instanceof Entries adapt) {
            Entries newest = adapt.with("version", Values.number(Adaptation.NEWEST_VERSION));
            // Compose leaves COMPOSE_PROJECT_NAME as it is if it is set.
            Value name = project.variables()
                    .value("COMPOSE_PROJECT_NAME")
                    .orElse(block.body().get("name"));
            Entries body = block.body().with("adapt", newest).with("name", name);
            StackReader.quiet(block.withBody(body))
                    .project()
                    .ifPresent(new ProjectDifferences(block, project)::checkValues);
        }
    }

    private Entries withDefaults() {
        Entries body = block.body();
        if (body.get("build") instanceof Value.Nothing) {
            body = body.with("build", Values.bool(true));
        }
        if (body.get("wait") instanceof Value.Nothing
                && body.get("adapt") instanceof Entries adapt
                && Adaptation.of(adapt).followsCompose()) {
            body = body.with("wait", Values.text(AdaptDefaults.WAIT));
        }
        return body;
    }
}
