package io.skep.cli.command.workflow;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.init.Example;
import io.skep.cli.init.ExampleWriter;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.NameSuggester;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** Implements {@code skep init -example}: writes one example, or lists them all. */
record InitExample(SkepCommand skep) {

    void run(String name) {
        PrintWriter out = skep.context().out();
        if (name.isEmpty()) {
            out.println(catalog());
            return;
        }
        Example example = Example.find(name).orElseThrow(() -> unknownExample(name));
        ExampleWriter.WrittenFiles result = new ExampleWriter(skep.directory()).write(example);
        out.println(
                skep.context().width().wrapMessage("Wrote the example \"" + name + "\": " + example.summary() + ".\n"));
        result.created().forEach(file -> out.println("  created  " + file));
        result.appended().forEach(file -> out.println("  extended " + file));
        result.kept().forEach(file -> out.println("  kept     " + file + " (already exists)"));
        out.println("\nNext, run: " + skep.invocation() + " " + example.firstCommand());
    }

    private static UserError unknownExample(String name) {
        List<String> names = Example.all().stream().map(Example::name).toList();
        String suggestion = NameSuggester.closest(name, names)
                .map(closest -> " Did you mean \"" + closest + "\"?")
                .orElse("");
        return new UserError("Example \"" + name + "\" does not exist." + suggestion + "\n\n" + catalog());
    }

    private static String catalog() {
        return Example.all().stream()
                .map(example -> "  %-18s %s".formatted(example.name(), example.summary()))
                .collect(Collectors.joining("\n", "Examples, for skep init -example NAME:\n", ""));
    }
}
