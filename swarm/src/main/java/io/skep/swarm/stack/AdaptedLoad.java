package io.skep.swarm.stack;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.PasswordVariables.PasswordVariable;
import io.skep.swarm.stack.PasswordVariables.UnhiddenPassword;
import io.skep.swarm.stack.adapt.AdaptDefaults;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Loads a stack that has an {@code adapt} block. Such a stack gets two defaults: {@code build} is true, and the
 * variables that seem to be passwords are added to {@code sensitive}. Version 2 also has a longer {@code wait}.
 *
 * <p>A sensitive variable cannot be used where skep must interpret its value, as in a port number. So the stack is
 * loaded with all candidates hidden, and if that fails, with as many as possible. A password that stays visible gets a
 * warning.
 *
 * @param loader loads a block without adding these defaults
 */
record AdaptedLoad(EvaluatedBlock block, Function<EvaluatedBlock, List<Resource>> loader) {

    private record LoadAttempt(List<String> hidden, List<Resource> resources, Diagnostics diagnostics) {
        boolean failed() {
            return diagnostics.hasErrors();
        }
    }

    List<Resource> resources() {
        Optional<ComposeProject> project = StackReader.quiet(block).project();
        Optional<PasswordVariables> variables = project.map(PasswordVariables::new);
        List<PasswordVariable> passwords =
                variables.map(PasswordVariables::find).orElse(List.of());
        List<String> unset = variables.map(PasswordVariables::unsetNames).orElse(List.of());
        List<String> literal = PasswordVariables.literalNames(passwords);
        LoadAttempt attempt = hideAsManyAsPossible(
                Stream.concat(literal.stream(), unset.stream()).toList());
        // An adapt block says that the files were written for docker compose, so docker stack deploy is irrelevant.
        attempt.diagnostics().list().stream()
                .filter(diagnostic -> !StackWarnings.DIFFERS_FROM_STACK_DEPLOY.matches(diagnostic))
                .forEach(block.diagnostics()::add);
        if (!attempt.failed()) {
            passwords.stream()
                    .filter(password -> !attempt.hidden().contains(password.name()))
                    .filter(password -> literal.contains(password.name()) || password.isInClear(attempt.resources()))
                    .map(PasswordVariable::name)
                    .distinct()
                    .forEach(this::warnInClear);
            project.ifPresent(this::compareWithCompose);
        }
        return attempt.resources();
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

    /**
     * Hides all names at once if that works. Otherwise it adds them one by one, and skips each that makes the load
     * fail.
     */
    private LoadAttempt hideAsManyAsPossible(List<String> names) {
        LoadAttempt all = load(names);
        if (!all.failed() || names.isEmpty()) {
            return all;
        }
        LoadAttempt best = load(List.of());
        if (best.failed()) {
            return best;
        }
        for (String name : names) {
            LoadAttempt next =
                    load(Stream.concat(best.hidden().stream(), Stream.of(name)).toList());
            best = next.failed() ? best : next;
        }
        return best;
    }

    private LoadAttempt load(List<String> hidden) {
        Value given = block.body().get("sensitive");
        List<Value> sensitive = new ArrayList<>(given instanceof Items(var items) ? items : List.of(given));
        sensitive.removeIf(Value.Nothing.class::isInstance);
        hidden.forEach(name -> sensitive.add(Values.text(name)));
        Entries body = block.body().with("sensitive", new Items(sensitive));
        if (body.get("build") instanceof Value.Nothing) {
            body = body.with("build", Values.bool(true));
        }
        if (body.get("wait") instanceof Value.Nothing
                && body.get("adapt") instanceof Entries adapt
                && Adaptation.of(adapt).followsCompose()) {
            body = body.with("wait", Values.text(AdaptDefaults.WAIT));
        }
        Diagnostics diagnostics = new Diagnostics();
        return new LoadAttempt(hidden, loader.apply(block.withBody(body).withDiagnostics(diagnostics)), diagnostics);
    }

    private void warnInClear(String name) {
        block.diagnostics()
                .add(StackWarnings.PASSWORD_IN_CLEAR
                        .about(
                                block.address(),
                                name + " seems to be a password, but plans and states hold it in clear.")
                        .at(block.range())
                        .withHint("Add it to the stack's \"sensitive\", and the plan says what to change.")
                        .with(new UnhiddenPassword(name)));
    }
}
