package io.skep.cli.report;

import io.skep.cli.testrunner.TestEvent;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.testing.TestStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes a JUnit XML report for CI servers, with one suite for each test file and one case for each run. The report is
 * written after the last test. No report is written if the tests could not be started.
 */
public final class JunitTestReporter implements Consumer<TestEvent> {

    private final Path reportFile;
    private final Redactor redactor;
    private final Map<String, List<TestRunResult>> suites = new TreeMap<>();
    private final Map<String, String> teardownErrors = new TreeMap<>();

    /**
     * Creates a reporter.
     *
     * @param reportFile the report file, which is overwritten if it exists
     */
    public JunitTestReporter(Path reportFile, Redactor redactor) {
        this.redactor = redactor;
        this.reportFile = reportFile;
    }

    @Override
    public void accept(TestEvent event) {
        switch (event) {
            case TestEvent.FileStarted(TestFile file) -> suites.put(file.name(), new ArrayList<>());
            case TestEvent.RunFinished(TestFile file, TestRunResult result) ->
                suites.computeIfAbsent(file.name(), _ -> new ArrayList<>()).add(result);
            case TestEvent.TeardownFailed(TestFile file, List<Diagnostic> problems, List<Address> remaining) ->
                teardownErrors.put(
                        file.name(), renderDiagnostics(problems, Sources.NONE) + "Not destroyed: " + remaining);
            case TestEvent.TestsFinished _ -> writeReport();
            case TestEvent.TestsStarted _,
                    TestEvent.FilesRead _,
                    TestEvent.RunStarted _,
                    TestEvent.TeardownStarted _,
                    TestEvent.FileFinished _ -> {}
        }
    }

    private void writeReport() {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuites");
            for (Map.Entry<String, List<TestRunResult>> suite : suites.entrySet()) {
                writeSuite(xml, suite.getKey(), suite.getValue());
            }
            xml.writeEndDocument();
            xml.close();
            Files.writeString(reportFile, text + "\n");
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot write XML", e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + reportFile, e);
        }
    }

    private void writeSuite(XMLStreamWriter xml, String name, List<TestRunResult> cases) throws XMLStreamException {
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", name);
        xml.writeAttribute("tests", Integer.toString(cases.size()));
        xml.writeAttribute("skipped", count(cases, TestStatus.SKIP));
        xml.writeAttribute("failures", count(cases, TestStatus.FAIL));
        xml.writeAttribute("errors", count(cases, TestStatus.ERROR));
        for (TestRunResult result : cases) {
            xml.writeStartElement("testcase");
            xml.writeAttribute("name", result.run().name());
            xml.writeAttribute("classname", name);
            writeStatus(xml, result);
            xml.writeEndElement();
        }
        if (teardownErrors.containsKey(name)) {
            xml.writeStartElement("system-err");
            xml.writeCharacters(sanitize(teardownErrors.getOrDefault(name, "")));
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private void writeStatus(XMLStreamWriter xml, TestRunResult result) throws XMLStreamException {
        switch (result.status()) {
            case PASS -> {}
            case SKIP -> xml.writeEmptyElement("skipped");
            case FAIL -> writeFailure(xml, "failure", result);
            case ERROR -> writeFailure(xml, "error", result);
        }
    }

    private void writeFailure(XMLStreamWriter xml, String element, TestRunResult result) throws XMLStreamException {
        xml.writeStartElement(element);
        xml.writeAttribute(
                "message",
                result.diagnostics().stream()
                        .filter(Diagnostic::isError)
                        .map(Diagnostic::summary)
                        .findFirst()
                        .orElse(""));
        xml.writeCharacters(sanitize(renderDiagnostics(result.diagnostics(), result.sources())));
        xml.writeEndElement();
    }

    private static String renderDiagnostics(List<Diagnostic> diagnostics, Sources sources) {
        return DiagnosticRenderer.plain(sources).render(diagnostics);
    }

    private static String count(List<TestRunResult> cases, TestStatus status) {
        return Long.toString(
                cases.stream().filter(result -> result.status() == status).count());
    }

    /** Replaces the control characters that XML does not allow. */
    private String sanitize(String text) {
        return redactor.redactOwn(text).replaceAll("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f]", "\ufffd");
    }
}
