name: Bug report
description: Orca fails, or reports something that is wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Issues are public. Remove passwords and tokens from what you paste, and report a vulnerability in private, as `SECURITY.md` describes.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: Give the command, and the smallest test that shows the problem.
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: Output
      description: Add `-v` to the command to get full stack traces.
      render: text
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `orca --version`, your JDK and your operating system.
    validations:
      required: true
