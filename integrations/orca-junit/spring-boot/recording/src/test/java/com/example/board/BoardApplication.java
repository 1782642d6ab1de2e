package com.example.board;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.ResponseEntity;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Projects and their tasks, behind Spring Security's default login and CSRF protection. */
@SpringBootApplication
@RestController
class BoardApplication {
  record Task(int project, String title) {}

  final Map<Integer, String> projects = new ConcurrentSkipListMap<>();
  final Map<Integer, Task> tasks = new ConcurrentSkipListMap<>();
  private final AtomicInteger ids = new AtomicInteger();

  @GetMapping("/")
  String home() {
    return "<a href=/projects/new>New project</a>";
  }

  @GetMapping("/projects/new")
  String newProject(CsrfToken token) {
    return form("", token, "<input name=name><button>Create</button>");
  }

  @PostMapping("/projects/new")
  ResponseEntity<String> createProject(@RequestParam("name") String name) {
    int id = ids.incrementAndGet();
    projects.put(id, name);
    return toProject(id);
  }

  @GetMapping("/projects/{id}")
  String project(@PathVariable("id") int id, CsrfToken token) {
    return tasks.entrySet().stream()
        .filter(task -> task.getValue().project() == id)
        .map(task -> row(task.getKey(), task.getValue(), token))
        .collect(
            joining(
                "",
                "<a href='" + id + "/tasks/new'>Add task</a><table>",
                "</table><a href=/logout>Log out</a>"));
  }

  private static String row(int id, Task task, CsrfToken token) {
    String delete = form("/tasks/" + id + "/delete", token, "<button>Delete</button>");
    return "<tr><td>%s<td><a href='../tasks/edit?task=%s'>Edit</a><td>%s"
        .formatted(task.title(), id, delete);
  }

  @GetMapping("/projects/{id}/tasks/new")
  String newTask(CsrfToken token) {
    return form("", token, "<input name=title><button>Add</button>");
  }

  @PostMapping("/projects/{id}/tasks/new")
  ResponseEntity<String> createTask(
      @PathVariable("id") int id, @RequestParam("title") String title) {
    tasks.put(ids.incrementAndGet(), new Task(id, title));
    return toProject(id);
  }

  @GetMapping("/tasks/edit")
  String editTask(@RequestParam("task") int id, CsrfToken token) {
    String fields =
        """
        <input type=hidden name=id value=%s><input name=title value='%s'>
        <button name=action value=cancel>Cancel</button><button name=action value=save>Save</button>
        """;
    return form("/tasks/save", token, fields.formatted(id, tasks.get(id).title()));
  }

  @PostMapping("/tasks/save")
  ResponseEntity<String> saveTask(
      @RequestParam("id") int id,
      @RequestParam("title") String title,
      @RequestParam("action") String action) {
    int project = tasks.get(id).project();
    if (action.equals("save")) {
      tasks.put(id, new Task(project, title));
    }
    return toProject(project);
  }

  @PostMapping("/tasks/{id}/delete")
  ResponseEntity<String> deleteTask(@PathVariable("id") int id) {
    return toProject(tasks.remove(id).project());
  }

  private static String form(String action, CsrfToken token, String fields) {
    return "<form method=post action='%s'><input type=hidden name=_csrf value='%s'>%s</form>"
        .formatted(action, token.getToken(), fields);
  }

  private static ResponseEntity<String> toProject(int id) {
    return ResponseEntity.status(302).header("Location", "/projects/" + id).build();
  }
}
