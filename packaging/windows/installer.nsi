; Windows installer for the client and, optionally, the server.
;
;   phonghop-windows-setup.exe                  interactive
;   phonghop-windows-setup.exe /S               installs the client silently
;   phonghop-windows-setup.exe /S /SERVER       also installs the server; /SERVER=ONLY omits the client
;   "C:\Program Files\phonghop\uninstall.exe" /S     removes the programs and keeps all data
Unicode true
; lzma would save a fifth of the size, and take six times as long.
SetCompressor zlib
!include MUI2.nsh
!include FileFunc.nsh
!include LogicLib.nsh
!include Sections.nsh
!include x64.nsh
!include WinVer.nsh

!define KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\phonghop"
!define PAGE "http://127.0.0.1:8443/"
!define PROFILES "SOFTWARE\Microsoft\Windows NT\CurrentVersion\ProfileList"

Name "$(name)"
InstallDir "$PROGRAMFILES64\phonghop"
RequestExecutionLevel admin
BrandingText "phonghop ${VERSION}"
ManifestDPIAware true
VIProductVersion "${NUMBERS}"
VIAddVersionKey /LANG=0 "ProductName" "Phòng họp không giấy"
VIAddVersionKey /LANG=0 "FileDescription" "Cài đặt Phòng họp không giấy"
VIAddVersionKey /LANG=0 "FileVersion" "${VERSION}"
VIAddVersionKey /LANG=0 "ProductVersion" "${VERSION}"
VIAddVersionKey /LANG=0 "LegalCopyright" "Apache License 2.0"
!ifdef SIGN
  !uninstfinalize '"${SIGN}" "%1"'
!endif

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_WELCOMEFINISHPAGE_BITMAP "${SIDE}"
!define MUI_COMPONENTSPAGE_SMALLDESC
; Never offer a reboot, which could stop the server during a meeting. Leftover files are deleted at the next boot.
!define MUI_FINISHPAGE_NOREBOOTSUPPORT
!define MUI_FINISHPAGE_RUN
!define MUI_FINISHPAGE_RUN_TEXT "$(open)"
!define MUI_FINISHPAGE_RUN_FUNCTION open
!insertmacro MUI_PAGE_COMPONENTS
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "Vietnamese"
!insertmacro MUI_LANGUAGE "English"

!macro text ID VIETNAMESE ENGLISH
  LangString ${ID} ${LANG_VIETNAMESE} "${VIETNAMESE}"
  LangString ${ID} ${LANG_ENGLISH} "${ENGLISH}"
!macroend
!insertmacro text name "Phòng họp không giấy" "Paperless meeting room"
!insertmacro text screen "Màn hình chung của phòng họp" "Meeting room projector"
!insertmacro text client "Ứng dụng cho người dự họp" "The app for participants"
!insertmacro text client_what "Đọc tài liệu, theo dõi trình bày, ghi chú và biểu quyết. Cài trên máy của từng người." "Read documents, follow the presenter, take notes and vote. Install it on each participant's computer."
!insertmacro text server "Máy chủ của phòng họp" "The room's server"
!insertmacro text server_what "Chỉ cài trên một máy trong phòng họp, luôn bật trong giờ họp. Tự chạy cùng máy." "Install it on only one computer, which stays on during meetings. It starts automatically."
!insertmacro text server_page "Máy chủ phòng họp" "The room's server"
!insertmacro text server_fails "Chưa khởi động được máy chủ:" "The server could not be started:"
!insertmacro text stays "Dữ liệu phòng họp vẫn còn trong thư mục sau. Cài lại máy chủ thì dùng tiếp được." "The room's data remains in this folder. A reinstalled server will use it."
!insertmacro text open "Mở ngay" "Open it now"
!insertmacro text old "Cần Windows 10 hoặc Windows 11, bản 64 bit." "This needs Windows 10 or Windows 11, 64 bit."
!insertmacro text drop "Xóa cả tài liệu, ghi chú và cài đặt mà ứng dụng đã lưu của mọi người dùng trên máy này?$\r$\n$\r$\nGhi chú chưa gửi về phòng họp sẽ mất." "Also delete the documents, notes and settings that the app has stored for all users of this computer?$\r$\n$\r$\nNotes that have not been sent to the server will be lost."

; A running program cannot be replaced, but it can be renamed, so users need not close it.
!macro move_aside FILE
  Delete "$INSTDIR\${FILE}.old"
  Rename "$INSTDIR\${FILE}" "$INSTDIR\${FILE}.old"
  Delete /REBOOTOK "$INSTDIR\${FILE}.old"
!macroend

; Allow multicast DNS for room discovery. Otherwise the firewall asks the first user, who may lack the rights.
!macro firewall DO
  nsExec::Exec 'netsh advfirewall firewall delete rule name="phonghop client"'
  Pop $0
  !if "${DO}" == "add"
    nsExec::Exec 'netsh advfirewall firewall add rule name="phonghop client" dir=in action=allow program="$INSTDIR\phonghop.exe" protocol=UDP localport=5353 profile=any remoteip=localsubnet'
    Pop $0
  !endif
!macroend

Section "-common"
  SetOutPath "$INSTDIR"
  File "/oname=NOTICES.txt" "${DIST}\phonghop-notices.txt"
  File "${DIST}\phonghop.cdx.json"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  WriteRegStr HKLM "${KEY}" "DisplayName" "$(name)"
  WriteRegStr HKLM "${KEY}" "DisplayVersion" "${VERSION}"
  WriteRegStr HKLM "${KEY}" "DisplayIcon" "$INSTDIR\uninstall.exe"
  WriteRegStr HKLM "${KEY}" "Publisher" "phonghop"
  WriteRegStr HKLM "${KEY}" "InstallLocation" "$INSTDIR"
  WriteRegStr HKLM "${KEY}" "UninstallString" '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKLM "${KEY}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKLM "${KEY}" "NoModify" 1
  WriteRegDWORD HKLM "${KEY}" "NoRepair" 1
SectionEnd

Section "$(client)" client
  !insertmacro move_aside phonghop.exe
  File "/oname=phonghop.exe" "${DIST}\phonghop-windows-amd64.exe"
  CreateShortcut "$SMPROGRAMS\$(name).lnk" "$INSTDIR\phonghop.exe"
  CreateShortcut "$SMPROGRAMS\$(screen).lnk" "$INSTDIR\phonghop.exe" "--projector"
  CreateShortcut "$DESKTOP\$(name).lnk" "$INSTDIR\phonghop.exe"
  !insertmacro firewall add
SectionEnd

Section /o "$(server)" server
  ; "service install" stops and restarts an existing service.
  !insertmacro move_aside phonghop-server.exe
  File "/oname=phonghop-server.exe" "${DIST}\phonghop-server-windows-amd64.exe"
  nsExec::ExecToStack '"$INSTDIR\phonghop-server.exe" service install'
  Pop $0
  Pop $1
  ${If} $0 != 0
    DetailPrint "$1"
    MessageBox MB_ICONEXCLAMATION "$(server_fails)$\r$\n$\r$\n$1" /SD IDOK
    SetErrorLevel 2
  ${EndIf}
  ; This URL shows the setup page until the room is created, and then the room.
  WriteINIStr "$SMPROGRAMS\$(server_page).url" "InternetShortcut" "URL" "${PAGE}"
SectionEnd

Section "-size"
  ${GetSize} "$INSTDIR" "/S=0K" $0 $1 $2
  WriteRegDWORD HKLM "${KEY}" "EstimatedSize" $0
SectionEnd

!insertmacro MUI_FUNCTION_DESCRIPTION_BEGIN
  !insertmacro MUI_DESCRIPTION_TEXT ${client} "$(client_what)"
  !insertmacro MUI_DESCRIPTION_TEXT ${server} "$(server_what)"
!insertmacro MUI_FUNCTION_DESCRIPTION_END

!macro start
  SetRegView 64
  SetShellVarContext all
!macroend

Function .onInit
  !insertmacro start
  ${IfNot} ${RunningX64}
  ${OrIfNot} ${AtLeastWin10}
    MessageBox MB_ICONSTOP "$(old)" /SD IDOK
    SetErrorLevel 1
    Quit
  ${EndIf}
  ; An upgrade selects the components that are already installed.
  ${If} ${FileExists} "$INSTDIR\phonghop-server.exe"
    !insertmacro SelectSection ${server}
    ${IfNot} ${FileExists} "$INSTDIR\phonghop.exe"
      !insertmacro UnselectSection ${client}
    ${EndIf}
  ${EndIf}
  ${GetParameters} $0
  ClearErrors
  ${GetOptions} $0 "/SERVER" $1
  ${IfNot} ${Errors}
    !insertmacro SelectSection ${server}
    ${If} $1 == "=ONLY"
      !insertmacro UnselectSection ${client}
    ${EndIf}
  ${EndIf}
FunctionEnd

; Opening through Explorer drops the installer's administrator rights.
Function open
  ${If} ${SectionIsSelected} ${server}
    Exec '"$WINDIR\explorer.exe" "${PAGE}"'
  ${Else}
    Exec '"$WINDIR\explorer.exe" "$INSTDIR\phonghop.exe"'
  ${EndIf}
FunctionEnd

Function un.onInit
  !insertmacro start
FunctionEnd

Section "un.client"
  ; Remove the shortcuts in both languages, because the system language may have changed.
  !macro unlink NAME
    Delete "$SMPROGRAMS\${NAME}.lnk"
    Delete "$DESKTOP\${NAME}.lnk"
  !macroend
  !insertmacro unlink "Phòng họp không giấy"
  !insertmacro unlink "Paperless meeting room"
  !insertmacro unlink "Màn hình chung của phòng họp"
  !insertmacro unlink "Meeting room projector"
  !insertmacro firewall delete
  !insertmacro move_aside phonghop.exe

  MessageBox MB_YESNO|MB_ICONQUESTION|MB_DEFBUTTON2 "$(drop)" /SD IDNO IDNO kept
  StrCpy $0 0
  next:
    EnumRegKey $1 HKLM "${PROFILES}" $0
    StrCmp $1 "" kept
    ReadRegStr $2 HKLM "${PROFILES}\$1" "ProfileImagePath"
    ExpandEnvStrings $2 $2
    ${If} $2 != ""
      ; Unlike RMDir, rd does not follow links that a user may have created there.
      nsExec::Exec 'cmd /c rd /s /q "$2\AppData\Local\phonghop" "$2\AppData\Roaming\fyne\vn.phonghop.client"'
      Pop $3
    ${EndIf}
    IntOp $0 $0 + 1
    Goto next
  kept:
SectionEnd

Section "un.server"
  ${If} ${FileExists} "$INSTDIR\phonghop-server.exe"
    nsExec::ExecToStack '"$INSTDIR\phonghop-server.exe" service remove'
    Pop $0
    Pop $1
    !insertmacro move_aside phonghop-server.exe
    Delete "$SMPROGRAMS\Máy chủ phòng họp.url"
    Delete "$SMPROGRAMS\The room's server.url"
    ReadEnvStr $0 ProgramData
    MessageBox MB_ICONINFORMATION "$(stays)$\r$\n$\r$\n$0\phonghop" /SD IDOK
  ${EndIf}
SectionEnd

Section "un.common"
  Delete "$INSTDIR\NOTICES.txt"
  Delete "$INSTDIR\phonghop.cdx.json"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  DeleteRegKey HKLM "${KEY}"
SectionEnd
